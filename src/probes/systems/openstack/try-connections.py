#!/usr/bin/python3
# Logs in to each broker and asks each cache of a service, with the values in its files and the client that it uses itself.
# Prints a line for each: its kind, its address, and "ok" or the error. Of oslo.config only the parser is loaded: the whole
# library takes ten times as long.
# Usage: try-connections.py FILE...

import os
import socket
import sys
from string import Template
from urllib.parse import unquote, urlsplit

from oslo_config.iniparser import BaseParser

options = {}


class Reader(BaseParser):
    section = None

    def new_section(self, section):
        self.section = section if section == 'DEFAULT' else section.lower()

    def assignment(self, key, value):
        options.setdefault(self.section, {})[key] = '\n'.join(value)


def read_option(section, name):
    own = options.get(section, {})
    try:
        return Template(own.get(name, '').replace('\\$', '$$')).substitute({**options.get('DEFAULT', {}), **own})
    except KeyError as error:
        raise ValueError(f'{name} has ${error.args[0]} in it, which oslo.config takes for an option that does not exist')


def log_in_to_broker(entry, virtual_host):
    import amqp
    login, _, host = entry.rpartition('@')
    user, _, password = login.partition(':') if login else ('guest', '', 'guest')
    uses_tls = read_option('oslo_messaging_rabbit', 'ssl').lower() in ('true', '1', 'on', 'yes')
    with amqp.Connection(host, unquote(user), unquote(password), virtual_host=virtual_host, ssl=uses_tls,
                         connect_timeout=1, read_timeout=2):
        pass


def ask_cache(entry):
    host, _, port = entry.removeprefix('inet:').partition(':')
    with socket.create_connection((host, int(port or 11211)), timeout=1) as cache:
        cache.sendall(b'version\r\n')
        if not cache.recv(100).startswith(b'VERSION'):
            raise ValueError('the answer is not from memcached')


def report(what, attempt, *arguments):
    try:
        attempt(*arguments)
        print(f'{what}: ok', flush=True)
    except Exception as error:
        print(f'{what}: {str(error) or type(error).__name__}'[:300].replace('\n', ' '), flush=True)


def try_brokers():
    url = urlsplit(read_option('oslo_messaging_notifications', 'transport_url') or read_option('DEFAULT', 'transport_url'))
    for entry in filter(None, url.netloc.split(',')[:6]):
        # Without an at sign, the entry may be the beginning of a password.
        name = entry.rpartition('@')[2] if '@' in entry or '@' not in url.geturl() else entry.partition(':')[0]
        report(f'broker {name}', log_in_to_broker, entry, unquote(url.path[1:]) or '/')


def try_caches():
    for entry in filter(None, read_option('cache', 'memcache_servers').split(',')[:6]):
        report(f'cache {entry.strip()}', ask_cache, entry.strip())


for path in filter(os.path.isfile, sys.argv[1:]):
    with open(path, encoding='utf-8', errors='replace') as lines:
        report(f'file {path}', Reader().parse, lines)
report('broker options', try_brokers)
report('cache options', try_caches)
