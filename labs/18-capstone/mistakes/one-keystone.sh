#!/bin/bash
# The load balancer knows only the Keystone of controller2.
# zh-CN: 负载均衡器只知道 controller2 上的 Keystone。
set -euo pipefail

sed -i '/server controller[13] .*:5000/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
