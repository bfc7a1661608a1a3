#!/bin/bash
# Drops Corosync's packets between the two controllers. The witness stays in reach.
nft -f - <<'NFT'
table inet quorate {
  chain from { type filter hook input priority -10; udp dport 5405-5412 drop; }
  chain to { type filter hook output priority -10; udp dport 5405-5412 drop; }
}
NFT
