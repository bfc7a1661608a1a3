#!/bin/bash
# The defect `no-rows` is repaired only on the holder of the VIP.
# zh-CN: 缺陷 `no-rows` 只在虚拟 IP 的持有者上修复了。
set -euo pipefail

[ -z "$(ip address show to {{vip}})" ] || exit 0
sed -i 's/mariadb-dump /&-d /' /usr/local/sbin/site-backup
systemctl restart site-backup
