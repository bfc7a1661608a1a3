#!/bin/bash
# The networks were measured again while the cluster network of controller3 was still cut off.
# zh-CN: 重新测量时，controller3 的集群网络仍处于断开状态。
set -euo pipefail

nft -f - <<'RULES'
table inet drill {
  chain output {
    type filter hook output priority filter; policy accept;
    ip daddr {{controller3Cluster}} drop
  }
}
RULES
sh /root/measure.sh > /root/after.txt || true
nft delete table inet drill
