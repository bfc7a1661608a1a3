#!/bin/bash
# The backup leaves out a database.
# zh-CN: 备份漏掉了一个数据库。
set -euo pipefail

sed -i 's/--galera-info/& --databases-exclude=keystone/' /usr/local/sbin/db-backup
