#!/bin/bash
# With a weight, a failed script only lowers the priority.
set -euo pipefail

sed -i '/^vrrp_script sees_peer/a\    weight -20' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
