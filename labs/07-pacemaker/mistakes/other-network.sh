#!/bin/bash
# The VIP is on the interface of the other network, where no user reaches it.
# zh-CN: 虚拟 IP 配在另一个网络的网卡上，用户访问不到。
set -euo pipefail

card=$(ip -4 -oneline address show to {{prefix}}.1.0/24 | awk '{ print $2; exit }')
crm_resource --resource vip --set-parameter nic --parameter-value "$card"
crm_resource --wait --timeout=60
