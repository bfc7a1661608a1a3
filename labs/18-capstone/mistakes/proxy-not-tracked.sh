#!/bin/bash
# The VIP stays on a controller without HAProxy.
# zh-CN: VIP 留在了没有 HAProxy 的控制节点上。
set -euo pipefail

sed -i '/^ *has_proxy$/d' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
