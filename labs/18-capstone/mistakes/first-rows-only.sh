#!/bin/bash
# A dump has only the first rows of each table.
# zh-CN: 导出的数据只有每个表的前几行。
set -euo pipefail

sed -i 's/mariadb-dump /&--where="1 limit 1000" /' /usr/local/sbin/site-backup
systemctl restart site-backup
