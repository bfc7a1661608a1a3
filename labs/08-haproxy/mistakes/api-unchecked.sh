#!/bin/bash
# The APIs have no health check, so a dead API still gets a third of the requests.
# zh-CN: API 没有健康检查，所以已经停止的 API 仍会分到三分之一的请求。
set -euo pipefail

sed -i -E '/^listen api$/,$ s/^(    server .*) check$/\1/' /etc/haproxy/haproxy.cfg
systemctl try-reload-or-restart haproxy
