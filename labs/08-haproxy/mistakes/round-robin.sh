#!/bin/bash
# All three databases are active, so the clients are spread over three writers.
# zh-CN: 三个数据库都是活动服务器，客户端被分散到三个写节点。
set -euo pipefail

sed -i 's/ check backup$/ check/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
