#!/usr/bin/python3
# Prints where oslo.config stops reading its files. Only its parser is loaded: the whole library takes ten times as long.
# Usage: parse-files.py FILE...

import os
import sys

from oslo_config.iniparser import BaseParser, ParseError


class Reader(BaseParser):
    section = None

    def new_section(self, section):
        self.section = section

    def assignment(self, key, value):
        if self.section is None:
            raise ParseError('Section must be started before assignment', self.lineno, key)


for path in filter(os.path.isfile, sys.argv[1:]):
    try:
        with open(path, encoding='utf-8') as lines:
            Reader().parse(lines)
    except (ParseError, UnicodeDecodeError) as error:
        print(f'{path}: {error}')
