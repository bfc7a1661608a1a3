#!/bin/bash
# memcached still has Debian's default of 64 MB of memory.
# zh-CN: memcached 仍在使用 Debian 默认的 64 MB 内存。
set -euo pipefail

sed -i 's/^-m .*/-m 64/' /etc/memcached.conf
systemctl restart memcached
timeout 10 bash -c 'until nc -z "$(hostname)" 11211; do sleep 0.1; done'
