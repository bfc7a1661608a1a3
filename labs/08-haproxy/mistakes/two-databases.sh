#!/bin/bash
# controller3 is not in HAProxy's list of databases.
# zh-CN: HAProxy 的数据库列表里没有 controller3。
set -euo pipefail

sed -i '/ server controller3 .*:3306/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
