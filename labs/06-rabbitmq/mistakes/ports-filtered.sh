#!/bin/bash
# A packet filter drops the traffic between the brokers.
# zh-CN: 数据包过滤规则丢弃了 broker 之间的流量。
set -euo pipefail

nft -f - <<'RULES'
table inet filter {
  chain input { type filter hook input priority 0; iif lo accept; tcp dport 25672 drop; tcp sport 25672 drop; }
}
RULES
timeout 60 bash -c 'while ss -Hltn sport = 5672 | grep -q .; do sleep 1; done'
