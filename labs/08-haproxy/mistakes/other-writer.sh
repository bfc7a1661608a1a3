#!/bin/bash
# On this controller, HAProxy has another active database than on the other controllers.
# zh-CN: 本节点的 HAProxy 选用的活动数据库与其他控制节点不同。
set -euo pipefail

sed -i -E -e 's/^(    server controller1 .* check).*/\1 backup/' -e 's/^(    server controller3 .* check).*/\1/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
