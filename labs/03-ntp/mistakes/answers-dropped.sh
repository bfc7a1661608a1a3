#!/bin/bash
# chronyd would serve the other controllers, but the packet filter drops their requests.
# zh-CN: chronyd 可以为其他控制节点提供时间，但包过滤规则丢弃了它们的请求。
set -euo pipefail

nft -f - <<'RULES'
table inet hardening
delete table inet hardening
table inet hardening {
  chain input {
    type filter hook input priority filter; policy accept;
    udp dport 123 drop
  }
}
RULES
