#!/bin/bash
# A packet filter lets nobody in to the API of this controller.
# zh-CN: 数据包过滤规则挡住了所有访问这个控制节点上 API 的连接。
set -euo pipefail

nft -f - <<'RULES'
table inet filter {
  chain input {
    type filter hook input priority filter
    iif != lo tcp dport 8774 drop
  }
}
RULES
for name in controller2 controller3; do
  timeout 60 ssh "$name" 'until echo "show stat" | socat - /run/haproxy/admin.sock | grep -q "^api,controller1,.*,DOWN,"; do sleep 0.5; done'
done
