#!/bin/bash
# The name of the file ends in .conf, but MariaDB reads only *.cnf.
# zh-CN: 文件名以 .conf 结尾，而 MariaDB 只读取 *.cnf。
set -euo pipefail

mv /etc/mysql/mariadb.conf.d/99-openstack.cnf /etc/mysql/mariadb.conf.d/99-openstack.conf
systemctl restart mariadb
