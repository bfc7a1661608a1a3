#!/bin/bash
# The defect `lower-priority` is repaired only on the holder of the VIP.
# zh-CN: 缺陷 `lower-priority` 只在虚拟 IP 的持有者上修复了。
set -euo pipefail

[ -z "$(ip address show to {{vip}})" ] || exit 0
sed -i '/^vrrp_script sees_peer/a\    weight -20' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
