#!/bin/bash
# The card of the cluster network was switched off, and nobody rolled back.
# zh-CN: 集群网络的网卡被关闭了，之后没有回滚。
set -euo pipefail

card=$(ip -4 -oneline address show to {{prefix}}.1.0/24 | awk 'NR == 1 { print $2 }')
ip link set "$card" down
