#!/bin/bash
# With a weight, a failed script only lowers the priority.
# zh-CN: 设置了权重之后，脚本失败只会降低优先级。
set -euo pipefail

sed -i '/^vrrp_script sees_peer/a\    weight -20' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
