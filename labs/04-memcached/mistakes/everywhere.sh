#!/bin/bash
# memcached is open to every network. Everything works, so nobody notices the danger.
# zh-CN: memcached 向所有网络开放。一切都能正常工作，所以没人察觉其中的危险。
set -euo pipefail

sed -i 's/^-l .*/-l 0.0.0.0/' /etc/memcached.conf
systemctl restart memcached
timeout 10 bash -c 'until nc -z 127.0.0.1 11211; do sleep 0.1; done'
