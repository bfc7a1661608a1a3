#!/bin/bash
# The section of the API was copied from that of the database, so one API serves, and two stand by.
# zh-CN: API 的配置段抄自数据库的配置段，所以只有一个 API 提供服务，另外两个只是备用。
set -euo pipefail

sed -i -E '/^listen api$/,$ s/^(    server controller[23] .*) check$/\1 check backup/' /etc/haproxy/haproxy.cfg
systemctl try-reload-or-restart haproxy
