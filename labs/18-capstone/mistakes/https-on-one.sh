#!/bin/bash
# Only controller1 listens for HTTPS. It has the VIP whenever it runs.
# zh-CN: 只有 controller1 监听 HTTPS。只要它在运行，VIP 就在它上面。
set -euo pipefail

if [ "$(hostname)" != controller1 ]; then
  sed -i '/^listen identity$/,$d' /etc/haproxy/haproxy.cfg
  systemctl reload haproxy
fi
sed -i /nopreempt/d /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerHttpsPort}}; do sleep 1; done'
