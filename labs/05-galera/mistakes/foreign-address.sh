#!/bin/bash
# The configuration names an address that no machine has.
# zh-CN: 配置里写了一个不属于任何机器的地址。
set -euo pipefail

sed -i 's|^bind-address .*|bind-address = {{prefix}}.0.99|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb || true
