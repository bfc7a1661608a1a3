#!/bin/bash
# The holder gives the VIP up, but only some seconds after another controller has taken it.
# zh-CN: 持有者会放弃 VIP，但比另一个控制节点接管晚了几秒。
set -euo pipefail

sed -i '/^vrrp_script sees_peer/a\    fall 8' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
