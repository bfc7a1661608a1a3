#!/bin/bash
# The health check asks /healthcheck, which does not look at the database.
# zh-CN: 健康检查请求的是 /healthcheck，而它不检查数据库。
set -euo pipefail

sed -i '/http-check/d; s,option httpchk$,& GET /healthcheck,' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
# Until HAProxy has checked every server.
sleep 6
