#!/bin/bash
# The dumps have tables, but no rows.
# zh-CN: 导出的数据里有表，却没有行。
set -euo pipefail

sed -i 's/mariadb-dump /&-d /' /usr/local/sbin/site-backup
systemctl restart site-backup
