#!/bin/bash
# A drop-in starts memcached with options of its own.
# zh-CN: 一个 drop-in 文件用另一组选项启动 memcached。
set -euo pipefail

install -D -m 644 /dev/stdin /etc/systemd/system/memcached.service.d/own.conf <<'CONF'
[Service]
ExecStart=
ExecStart=/usr/bin/memcached -u memcache -l {{controller1}} -p 11211 -U 0 -m 32 -c {{memcachedConnections}}
PIDFile=
CONF
systemctl daemon-reload
systemctl restart memcached
