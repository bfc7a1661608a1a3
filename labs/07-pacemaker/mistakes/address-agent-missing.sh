#!/bin/bash
# Only the controller with the VIP has the resource agent for the VIP.
# zh-CN: 只有持有虚拟 IP 的控制节点上装有相应的资源代理。
set -euo pipefail

[ -n "$(ip address show to {{vip}})" ] || mv /usr/lib/ocf/resource.d/heartbeat/IPaddr2 /root/
