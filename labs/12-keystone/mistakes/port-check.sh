#!/bin/bash
# HAProxy's health check only connects to Keystone's port.
# zh-CN: HAProxy 的健康检查只连接 Keystone 的端口。
set -euo pipefail

sed -i '/^listen keystone$/,/^$/{/httpchk\|http-check/d}' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
sleep 6
