#!/bin/bash
# A packet filter lets the other databases in, but not the services of the other controllers.
set -euo pipefail

nft -f - <<'NFT'
table inet mistake {
  chain input {
    type filter hook input priority 0
    iifname != "lo" tcp dport 3306 drop
  }
}
NFT
