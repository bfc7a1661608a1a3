#!/bin/bash
# Drops the packets from and to the other controllers, on both networks. The lab host can still be reached.
nft -f - <<'RULES'
table inet quorate_cut {
  set peers {
    type ipv4_addr; flags interval
    elements = { {{controller1}}-{{controller3}}, {{prefix}}.1.0/24 }
  }
  chain input { type filter hook input priority -300; iif != lo ip saddr @peers drop; }
  chain output { type filter hook output priority -300; oif != lo ip daddr @peers drop; }
}
RULES
