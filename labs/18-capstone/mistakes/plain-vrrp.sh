#!/bin/bash
# Nothing tells the holder of the VIP that it is cut off.
# zh-CN: VIP 的持有者失联时，没有任何机制让它知道。
set -euo pipefail

sed -i '/^ *sees_peer$/d' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
