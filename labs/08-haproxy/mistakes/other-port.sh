#!/bin/bash
# The proxy for the database listens on another port.
# zh-CN: 数据库的 `listen` 段监听的是另一个端口。
set -euo pipefail

sed -i 's/bind {{vip}}:3306/bind {{vip}}:3307/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
