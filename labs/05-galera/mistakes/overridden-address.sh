#!/bin/bash
# The address is set in conf.d. Debian's 50-server.cnf is read later, says 127.0.0.1, and wins.
# zh-CN: 地址写在 conf.d 中。Debian 的 50-server.cnf 随后才读取，其中的 127.0.0.1 覆盖了这个地址。
set -euo pipefail

sed -i '/^bind-address/d' /etc/mysql/mariadb.conf.d/99-openstack.cnf
printf '[mysqld]\nbind-address = {{controller2}}\n' > /etc/mysql/conf.d/openstack.cnf
systemctl restart mariadb
