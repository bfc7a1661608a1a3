#!/bin/bash
# Installs a service that keeps connections to the database at the VIP open. It has an account of its own.
set -euo pipefail

mariadb -e "create or replace user reports@'%' identified by '{{servicePassword}}'"

install -m 755 /dev/stdin /usr/local/bin/report-service <<'PROGRAM'
#!/usr/bin/python3
# Stands in for a service that writes usage reports. It reads /etc/report-service.conf when it starts.
import configparser
import hashlib
import select
import socket
import struct
import time

conf = configparser.ConfigParser()
conf.read('/etc/report-service.conf')
database = conf['database']
size = database.getint('max_pool_size')


def connect():
    server = socket.create_connection((database['host'], 3306), timeout=30)
    greeting = server.recv(1024)
    if len(greeting) < 50 or greeting[4] != 10:
        raise ConnectionError(greeting[7:])
    rest = greeting[greeting.index(0, 5) + 5:]
    once = hashlib.sha1(database['password'].encode()).digest()
    salted = hashlib.sha1(rest[:8] + rest[27:39] + hashlib.sha1(once).digest()).digest()
    login = struct.pack('<IIB23x', 0x8201, 1 << 24, 33) + b'reports\0\x14' + bytes(a ^ b for a, b in zip(once, salted))
    server.sendall(struct.pack('<I', len(login) | 1 << 24) + login)
    answer = server.recv(1024)
    if answer[4:5] != b'\0':
        raise ConnectionError(answer[7:])
    return server


pool = {}
closed = select.epoll()
while True:
    for number, _ in closed.poll(1 if 0 < size <= len(pool) else 0.002):
        pool.pop(number).close()
    if size == 0 or len(pool) < size:
        try:
            server = connect()
            pool[server.fileno()] = server
            closed.register(server, select.EPOLLIN)
        except OSError as error:
            print(f'cannot connect to the database: {error}', flush=True)
            time.sleep(0.1)
PROGRAM

install -m 600 /dev/stdin /etc/report-service.conf <<'CONF'
[database]
host = {{vip}}
password = {{servicePassword}}
max_pool_size = 60
CONF

cat > /etc/systemd/system/report-service.service <<'UNIT'
[Unit]
Description=Usage reports

[Service]
ExecStart=/usr/local/bin/report-service
LimitNOFILE=20000
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
