#!/bin/bash
# A server is given by a name that leads to an IPv6 address, where no database listens.
# zh-CN: 一台服务器的名称解析到了 IPv6 地址，而那里没有数据库在监听。
set -euo pipefail

sed -i 's/{{controller2}}:3306/controller2:3306/' /etc/haproxy/haproxy.cfg
sed -i '1i ::1 controller2' /etc/hosts
systemctl reload haproxy
