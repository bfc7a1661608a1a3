#!/bin/bash
# Ends HAProxy as a power cut would, while every worker of Keystone waits for the database: no connection is closed.
set -euo pipefail

pkill -STOP -x haproxy
login='{"auth":{"identity":{"methods":["password"],"password":{"user":{"name":"x","domain":{"id":"none"}}}}}}'
for name in controller1 controller2 controller3; do
  curl -s --parallel --parallel-immediate --parallel-max 60 --max-time 4 -H 'Content-Type: application/json' -d "$login" \
    "http://$name:5000/v3/auth/tokens?[1-60]" >/dev/null 2>&1 &
done
wait
nft -f - <<'RULES'
table inet quorate {
  chain output { type filter hook output priority 0; ip saddr {{vip}} tcp sport 3306 drop; }
}
RULES
# Sockets that have nothing left to read would go on sending their last packet. WSL's kernel cannot end them with `ss -K`.
retries=$(sysctl --values net.ipv4.tcp_orphan_retries)
sysctl --quiet net.ipv4.tcp_orphan_retries=1
pkill -KILL -x haproxy
while ss -Htn 'src {{vip}} and sport = :3306' | grep -E 'ESTAB|FIN-WAIT-1|LAST-ACK|CLOSING' >/dev/null || pgrep -x -r T haproxy; do
  sleep 0.1
done
sysctl --quiet net.ipv4.tcp_orphan_retries="$retries"
nft delete table inet quorate
