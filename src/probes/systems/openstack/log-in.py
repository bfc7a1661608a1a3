#!/usr/bin/python3
# Logs in to the database as a service does, and prints the error. The service logs only that it failed, not why.
# Usage: log-in.py SECTION FILE...

import configparser
import sys
from urllib.parse import unquote, urlsplit

import pymysql

options = configparser.RawConfigParser(strict=False)
options.read(sys.argv[2:])
url = urlsplit(options[sys.argv[1]]['connection'])
try:
    pymysql.connect(host=url.hostname, port=url.port or 3306, user=unquote(url.username), password=unquote(url.password),
                    database=url.path[1:], connect_timeout=2, ssl_disabled=True).close()
except pymysql.Error as error:
    print(error.args[-1])
