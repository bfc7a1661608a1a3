#!/bin/bash
# memcached's port has a mistyped digit, but the clients connect to 11211.
# zh-CN: memcached 的端口写错了一位数字，而客户端连接的是 11211。
set -euo pipefail

sed -i 's/^-p .*/-p 11221/' /etc/memcached.conf
systemctl restart memcached
timeout 10 bash -c 'until nc -z "$(hostname)" 11221; do sleep 0.1; done'
