#!/bin/bash
# A copied section still has the port of the database.
# zh-CN: 复制来的配置段仍在使用数据库的端口。
set -euo pipefail

cat >> /etc/haproxy/haproxy.cfg <<'CONF'

listen compute
    bind {{vip}}:3306
    mode http
    server controller1 {{controller1}}:8774 check
CONF
systemctl reload haproxy
