#!/bin/bash
# The log has only what clients write on this node.
set -euo pipefail

sed -i /log_slave_updates/d /etc/mysql/mariadb.conf.d/99-binlog.cnf
systemctl restart mariadb
curl -sSf --retry 60 --retry-delay 1 http://controller3:9200/
