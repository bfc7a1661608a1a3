#!/bin/bash
# Debian's time-outs are still set, so idle connections in the services' pools are cut after 50 seconds.
# zh-CN: 仍在使用 Debian 默认的超时时间，服务连接池中的空闲连接 50 秒后就会被切断。
set -euo pipefail

sed -i -E 's/^(    timeout (client|server)) 90m$/\1 50000/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
