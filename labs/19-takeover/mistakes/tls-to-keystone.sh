#!/bin/bash
# HAProxy uses TLS towards servers that do not offer it.
# zh-CN: HAProxy 用 TLS 连接后端服务器，而这些服务器不提供 TLS。
set -euo pipefail

sed -i 's/default-server check /&ssl verify none /' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
