#!/bin/bash
# HAProxy sends the PROXY protocol, which MariaDB was not told to expect.
# zh-CN: HAProxy 发送 PROXY 协议，而 MariaDB 没有配置为接受它。
set -euo pipefail

sed -i -E '/^ *server .*:3306 /s/$/ send-proxy-v2/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
