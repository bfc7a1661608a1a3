#!/bin/bash
# The defect `sees-itself` is repaired only on the holder of the VIP.
# zh-CN: 缺陷 `sees-itself` 只在虚拟 IP 的持有者上修复了。
set -euo pipefail

[ -z "$(ip address show to {{vip}})" ] || exit 0
sed -i /HOSTNAME/d /etc/keepalived/sees-peer
