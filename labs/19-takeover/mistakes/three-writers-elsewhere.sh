#!/bin/bash
# The defect `three-writers` is repaired only on the holder of the VIP.
# zh-CN: 缺陷 `three-writers` 只在虚拟 IP 的持有者上修复了。
set -euo pipefail

[ -z "$(ip address show to {{vip}})" ] || exit 0
sed -i 's/ backup$//' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
