#!/bin/bash
# memcached still listens on Debian's default, the loopback address, so only this controller can connect.
# zh-CN: memcached 仍在监听 Debian 默认的回环地址，所以只有本节点能连接。
set -euo pipefail

sed -i 's/^-l .*/-l 127.0.0.1/' /etc/memcached.conf
systemctl restart memcached
timeout 10 bash -c 'until nc -z 127.0.0.1 11211; do sleep 0.1; done'
