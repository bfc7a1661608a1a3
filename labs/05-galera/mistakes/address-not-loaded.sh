#!/bin/bash
# The address was corrected, but MariaDB was not restarted.
# zh-CN: 改正了地址，却没有重启 MariaDB。
set -euo pipefail

sed -i 's|^bind-address .*|bind-address = 0.0.0.0|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
sed -i 's|^bind-address .*|bind-address = {{controller3}}|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
