#!/bin/bash
# A packet filter refuses connections to the port of the pager.
set -euo pipefail

nft -f - <<'NFT'
table inet filter {
  chain output { type filter hook output priority filter; tcp dport {{pagerPort}} reject with tcp reset; }
}
NFT
