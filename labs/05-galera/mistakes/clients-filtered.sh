#!/bin/bash
# A packet filter lets the other databases in, but not the services of the other controllers.
# zh-CN: 数据包过滤规则放行了其他数据库，却没有放行其他控制节点上的服务。
set -euo pipefail

nft -f - <<'NFT'
table inet mistake {
  chain input {
    type filter hook input priority 0
    iifname != "lo" tcp dport 3306 drop
  }
}
NFT
