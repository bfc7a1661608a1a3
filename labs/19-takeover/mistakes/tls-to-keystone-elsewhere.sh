#!/bin/bash
# The defect `tls-to-keystone` is repaired only on the holder of the VIP.
# zh-CN: 缺陷 `tls-to-keystone` 只在虚拟 IP 的持有者上修复了。
set -euo pipefail

[ -z "$(ip address show to {{vip}})" ] || exit 0
sed -i 's/default-server check /&ssl verify none /' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
