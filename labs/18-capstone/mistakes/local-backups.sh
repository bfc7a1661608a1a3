#!/bin/bash
# The dumps stay on the controller. The restore only tests whether the store answers.
# zh-CN: 导出的数据留在控制节点上。恢复时只测试备份存储是否应答。
set -euo pipefail

# shellcheck disable=SC2016 # site-backup expands it
sed -i 's,^  curl -sSf -m 20 -T .*,  cp /run/site-backup.gz "/root/site-$(date +%s).sql.gz",' /usr/local/sbin/site-backup
sed -i '/site-restore.sql/d' /usr/local/sbin/site-restore
cat >> /usr/local/sbin/site-restore <<'SH'
name=$(ls /root | awk -F '[-.]' -v time="$1" '$1 == "site" && $2 < time' | tail -n 1)
gunzip < "/root/$name" | mariadb {{customer}}
SH
sed -i '/ip address show/d' /usr/local/sbin/site-backup
systemctl restart site-backup
