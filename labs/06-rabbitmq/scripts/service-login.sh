#!/bin/bash
# Opens a channel on each other broker of Nova's transport_url, as oslo.messaging does: AMQP 0-9-1, with the login AMQPLAIN.
# A client library may not be installed, and takes ten times as long to load.
exec python3 -IS - <<'PY'
import re
import socket
import struct
import sys
from urllib.parse import unquote_to_bytes


def short(data):
    return bytes([len(data)]) + data


def long(data):
    return struct.pack('>I', len(data)) + data


def log_in(host, port, user, password, vhost):
    connection = socket.create_connection((host, port), timeout=1.5)
    stream = connection.makefile('rb')

    def receive():
        head = stream.read(7)
        if len(head) < 7 or head[0] != 1:
            raise OSError('the connection was closed, or does not speak AMQP')
        body = stream.read(struct.unpack('>I', head[3:])[0] + 1)
        if struct.unpack('>HH', body[:4]) in ((10, 50), (20, 40)):
            raise OSError(body[7:7 + body[6]].decode(errors='replace'))
        return body[4:-1]

    def call(channel, method, arguments):
        connection.sendall(struct.pack('>BH', 1, channel) + long(struct.pack('>HH', *method) + arguments) + b'\xce')

    connection.sendall(b'AMQP\0\0\x09\x01')
    if b'AMQPLAIN' not in receive():
        raise OSError('the broker does not offer the login method AMQPLAIN')
    # With this capability, the broker says why it refuses a login.
    properties = short(b'capabilities') + b'F' + long(short(b'authentication_failure_close') + b't\x01')
    login = short(b'LOGIN') + b'S' + long(user) + short(b'PASSWORD') + b'S' + long(password)
    call(0, (10, 11), long(properties) + short(b'AMQPLAIN') + long(login) + short(b'en_US'))
    call(0, (10, 31), receive())
    for step in (0, (10, 40), short(vhost) + b'\0\0'), (1, (20, 10), b'\0'), (0, (10, 50), b'\0\xc8' + bytes(5)):
        call(*step)
        receive()


with open('/etc/nova/nova.conf', errors='replace') as file:
    text = re.sub(r'\n[ \t]+', '', file.read())
default = ''.join(re.findall(r'(?ms)^\[DEFAULT\](.*?)(?=^\[|\Z)', text))
urls = re.findall(r'(?m)^transport_url\s*[=:]\s*["\']?\w+://([^/\s]*)/?([^?\s"\']*)', default)
if not urls:
    sys.exit('/etc/nova/nova.conf has no transport_url')
servers, vhost = urls[-1]
own = socket.gethostname()
for server in servers.split(','):
    account, _, address = server.rpartition('@')
    host, _, port = address.partition(':')
    user, _, password = map(unquote_to_bytes, (account or 'guest:guest').partition(':'))
    try:
        if host not in (own, socket.gethostbyname(own)):
            log_in(host, int(port or 5672), user, password, unquote_to_bytes(vhost) or b'/')
    except (OSError, ValueError) as error:
        sys.exit(f'{address}: {error}')
PY
