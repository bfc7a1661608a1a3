#!/bin/bash
# Somebody wanted auto-increment numbers without gaps, and switched off the cluster's own way of numbering.
# zh-CN: 为了得到连续的自增 ID，关闭了集群自己分配自增 ID 的机制。
set -euo pipefail

printf '[galera]\nwsrep_auto_increment_control = OFF\nauto_increment_increment = 1\nauto_increment_offset = 1\n' > /etc/mysql/mariadb.conf.d/99-zz-numbers.cnf
mariadb -e 'set global wsrep_auto_increment_control = off; set global auto_increment_increment = 1; set global auto_increment_offset = 1'
