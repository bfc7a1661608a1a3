#!/bin/bash
# The file of controller1 was copied with controller1's address, so memcached cannot start here.
# zh-CN: 照抄了 controller1 的文件，连地址也没改，所以 memcached 在本节点无法启动。
set -euo pipefail

sed -i 's/^-l .*/-l {{controller1}}/' /etc/memcached.conf
systemctl restart memcached || true
timeout 20 bash -c 'until systemctl is-failed --quiet memcached; do sleep 0.1; done'
