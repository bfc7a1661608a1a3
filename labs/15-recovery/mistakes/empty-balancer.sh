#!/bin/bash
# HAProxy runs on the new controller, but without the database.
# zh-CN: 新的控制节点上运行着 HAProxy，但它的配置里没有数据库。
set -euo pipefail

sed -i '/^listen galera$/,/^$/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
