#!/bin/bash
# The port was copied from the lesson on HAProxy.
# zh-CN: 端口照抄了 HAProxy 讲义里的值。
set -euo pipefail

sed -i 's/:{{customerDbPort}}$/:3306/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
