#!/bin/bash
# The script exists, but the instance does not track it.
# zh-CN: 脚本存在，但 VRRP 实例没有跟踪它。
set -euo pipefail

sed -i '/^ *sees_peer$/d' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
