#!/bin/bash
# One node uses another method of state transfer, whose program is not installed.
# zh-CN: 一个节点改用了另一种状态同步方式，却没有安装相应的程序。
set -euo pipefail

sed -i 's/^wsrep_sst_method.*/wsrep_sst_method = mariabackup/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
