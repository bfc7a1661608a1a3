#!/bin/bash
# The VIP names the interface from the guide, which this machine does not have.
# zh-CN: 虚拟 IP 使用了指南里的网卡名，而本机没有这块网卡。
set -euo pipefail

crm_resource --resource vip --set-parameter nic --parameter-value eth9
timeout 60 bash -c 'until crm_mon -1 | grep -q "vip start on"; do sleep 1; done'
