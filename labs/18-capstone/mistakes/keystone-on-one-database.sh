#!/bin/bash
# Every Keystone uses the database of controller1, and not the one at the VIP.
# zh-CN: 每个 Keystone 都使用 controller1 的数据库，而不是 VIP 上的数据库。
set -euo pipefail

sed -i '/^connection/s/@{{vip}}:{{customerDbPort}}/@{{controller1}}/' /etc/keystone/keystone.conf.d/*.conf
systemctl restart keystone
curl -sf --retry 120 --retry-delay 1 --retry-all-errors -o /dev/null "http://$(hostname):5000/v3"
