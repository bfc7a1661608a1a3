#!/bin/bash
# A firewall has no rule for the cluster's traffic, as may happen after a boot.
# zh-CN: 防火墙没有放行集群流量的规则，开机之后往往就是这样。
set -euo pipefail

timeout 60 systemctl stop pacemaker corosync
nft -f - <<'NFT'
table inet filter {
  chain input { type filter hook input priority filter; udp dport 5405-5412 drop; }
}
NFT
systemctl start corosync pacemaker
