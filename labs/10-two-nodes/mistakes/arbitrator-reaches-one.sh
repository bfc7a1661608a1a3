#!/bin/bash
# A packet filter separates the arbitrator from controller2. controller1 relays its messages, so all looks well.
# zh-CN: 数据包过滤规则隔开了仲裁器和 controller2。controller1 替它转发消息，所以看起来一切正常。
set -euo pipefail

nft -f - <<'NFT'
table inet witness {
  chain input { type filter hook input priority 0; ip saddr {{controller2Cluster}} tcp dport 4567 drop; ip saddr {{controller2Cluster}} tcp sport 4567 drop; }
}
NFT
# Galera needs some seconds to notice the lost link, and to begin relaying.
sleep 20
