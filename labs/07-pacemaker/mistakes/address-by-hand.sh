#!/bin/bash
# Somebody has given the VIP to a network card by hand, so two machines answer for the VIP now.
# zh-CN: 有人手动把虚拟 IP 加到了网卡上，所以现在有两台机器响应这个地址。
set -euo pipefail

crm_resource --locate --resource vip | grep -q "running on: $(hostname)" && exit 0
card=$(ip -4 -oneline address show to {{prefix}}.0.0/24 | awk '{ print $2; exit }')
ip address add {{vip}}/24 dev "$card"
