#!/bin/bash
# A backup is made once an hour.
# zh-CN: 每小时才备份一次。
set -euo pipefail

sed -i 's/sleep 15/sleep 3600/' /usr/local/sbin/site-backup
systemctl restart site-backup
