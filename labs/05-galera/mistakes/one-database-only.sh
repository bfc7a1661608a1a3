#!/bin/bash
# The node has a replication filter for an ordinary replica. Galera obeys the filter, too, so the rows of all other databases
# stay on this node.
# zh-CN: 设置了普通副本才用的复制过滤器。Galera 也会遵守它，所以其他数据库的行只留在这个节点上。
set -euo pipefail

sed -i '/^\[mysqld\]/a binlog_do_db = openstack' /etc/mysql/mariadb.conf.d/99-openstack.cnf
timeout 90 systemctl restart mariadb
