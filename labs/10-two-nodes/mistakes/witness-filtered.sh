#!/bin/bash
# A packet filter on the witness blocks the port of corosync-qnetd.
set -euo pipefail

nft -f - <<'NFT'
table inet witness {
  chain input { type filter hook input priority 0; tcp dport 5403 reject with tcp reset; }
}
NFT
timeout 90 ssh -n controller1 'while corosync-quorumtool -s | grep -qE "^Total votes: +3"; do sleep 1; done'
