#!/bin/bash
# A packet filter separates controller3 from controller2. That is harmless while controller1 leads.
# zh-CN: 数据包过滤规则隔开了 controller3 和 controller2。只要 controller1 是领导者，就看不出问题。
set -euo pipefail

for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  until ovn-appctl -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/status "${pair#*:}" | grep -q '^Role: leader'; do
    ((SECONDS < 200))
    # A leader that stops hands its role over.
    for node in controller2 controller3; do
      ssh -n $node "ovn-appctl -t /run/ovn/ovn${pair%:*}_db.ctl cluster/status ${pair#*:} | grep -q '^Role: leader' &&
        systemctl reset-failed && systemctl restart ovn-ovsdb-server-${pair%:*}" || true
    done
    sleep 4
  done
done
ssh controller3 nft -f - <<'NFT'
table inet filter {
  chain input { type filter hook input priority 0; ip saddr {{controller2Cluster}} drop; }
}
NFT
