#!/bin/bash
# Clients are spread over all three databases.
# zh-CN: 客户端被分散到了全部三个数据库上。
set -euo pipefail

sed -i 's/ backup$//' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
