#!/bin/bash
# The health check only tests whether port 3306 is open.
# zh-CN: 健康检查只测试 3306 端口是否开放。
set -euo pipefail

sed -i -e '/^    option httpchk/d' -e 's/default-server port 9200 /default-server /' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
