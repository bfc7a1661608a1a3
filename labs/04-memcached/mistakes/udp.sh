#!/bin/bash
# UDP is on, as it was by default before memcached 1.5.6.
# zh-CN: 开启了 UDP。memcached 1.5.6 之前的默认设置就是这样。
set -euo pipefail

sed -i 's/^-U .*/-U 11211/' /etc/memcached.conf
systemctl restart memcached
timeout 10 bash -c 'until nc -z "$(hostname)" 11211; do sleep 0.1; done'
