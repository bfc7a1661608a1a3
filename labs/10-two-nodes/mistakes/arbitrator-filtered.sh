#!/bin/bash
# A new packet filter on the witness lets in the port of corosync-qnetd, but not Galera's.
set -euo pipefail

nft -f - <<'NFT'
table inet witness {
  chain input { type filter hook input priority 0; tcp dport 4567 drop; tcp sport 4567 drop; }
}
NFT
timeout 90 ssh -n controller1 "until mariadb -NBe \"show status like 'wsrep_cluster_size'\" | grep -q '2$'; do sleep 1; done"
