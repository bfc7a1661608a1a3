#!/bin/bash
# The HTTP check goes to the port of the database.
# zh-CN: HTTP 检查发往了数据库的端口。
set -euo pipefail

sed -i 's/ port 9200//' /etc/haproxy/haproxy.cfg
