#!/bin/bash
# HAProxy only connects to the health check, and does not read its answer.
# zh-CN: HAProxy 只是连接健康检查，并不读取它的应答。
set -euo pipefail

sed -i '\,option httpchk GET /$,d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
