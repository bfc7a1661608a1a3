#!/bin/bash
# A packet filter separates the arbitrator from controller2. controller1 relays its messages, so all looks well.
set -euo pipefail

nft -f - <<'NFT'
table inet witness {
  chain input { type filter hook input priority 0; ip saddr {{controller2Cluster}} tcp dport 4567 drop; ip saddr {{controller2Cluster}} tcp sport 4567 drop; }
}
NFT
# Galera needs some seconds to notice the lost link, and to begin relaying.
sleep 20
