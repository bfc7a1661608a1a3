#!/bin/bash
# The setting of the HA guide is fast, but a commit is not yet on the disk.
# zh-CN: 采用了 HA 指南中的设置：速度快，但提交的数据还没有写入磁盘。
set -euo pipefail

sed -i 's/^innodb_flush_log_at_trx_commit.*/innodb_flush_log_at_trx_commit = 0/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
mariadb -e 'set global innodb_flush_log_at_trx_commit = 0'
