#!/bin/bash
# The VIP stays on a controller without HAProxy.
set -euo pipefail

sed -i '/^ *has_proxy$/d' /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
