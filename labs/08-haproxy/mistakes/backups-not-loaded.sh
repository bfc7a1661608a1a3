#!/bin/bash
# The word `backup` was added, but HAProxy was not reloaded.
# zh-CN: 添加了 `backup`，但 HAProxy 没有重新加载。
set -euo pipefail

sed -i 's/ check backup$/ check/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
sleep 2
sed -i -E '/ server controller[23] .*:3306/s/$/ backup/' /etc/haproxy/haproxy.cfg
