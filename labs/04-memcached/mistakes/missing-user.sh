#!/bin/bash
# The configuration names the user that memcached has on Red Hat's systems.
# zh-CN: 配置里写的是 Red Hat 系统上的 memcached 用户名。
set -euo pipefail

sed -i 's/^-u .*/-u memcached/' /etc/memcached.conf
systemctl restart memcached
timeout 60 bash -c 'until systemctl is-failed --quiet memcached; do sleep 0.2; done'
