#!/bin/bash
# A packet filter lets Raft in, but not the clients of the northbound database.
# zh-CN: 数据包过滤规则放行了 Raft，却没有放行北向数据库的客户端。
set -euo pipefail

nft -f - <<'NFT'
table inet mistake {
  chain input {
    type filter hook input priority 0
    iifname != "lo" tcp dport 6641 reject with tcp reset
  }
}
NFT
