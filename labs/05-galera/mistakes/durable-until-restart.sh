#!/bin/bash
# The file has the unsafe value. A running server keeps the safe one only until its next start.
set -euo pipefail

sed -i '/^innodb_flush_log_at_trx_commit/d' /etc/mysql/mariadb.conf.d/99-openstack.cnf
sed -i '/^\[mysqld\]/a innodb_flush_log_at_trx_commit = 0' /etc/mysql/mariadb.conf.d/99-openstack.cnf
