#!/bin/bash
# A filter rule of the exercise is still there. Pings pass, but the database's traffic would not.
# zh-CN: 练习时添加的过滤规则还在。ping 能通，数据库的流量却过不去。
set -euo pipefail

nft -f - <<'RULES'
table inet drill
delete table inet drill
table inet drill {
  chain input {
    type filter hook input priority filter; policy accept;
    tcp dport 3306 drop
  }
}
RULES
