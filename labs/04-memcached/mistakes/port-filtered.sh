#!/bin/bash
# A packet filter drops the connections from the other controllers.
# zh-CN: 数据包过滤规则丢弃了来自其他控制节点的连接。
set -euo pipefail

nft add table inet filter
nft add chain inet filter input '{ type filter hook input priority 0; }'
nft add rule inet filter input iif != lo tcp dport 11211 drop
