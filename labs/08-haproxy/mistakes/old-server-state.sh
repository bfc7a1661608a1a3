#!/bin/bash
# HAProxy loads the states of its servers at each start, from a file that was saved while two databases were in maintenance.
# zh-CN: HAProxy 每次启动都从文件载入服务器的状态，而保存这个文件时有两个数据库正在维护。
set -euo pipefail

ask() { echo "$1" | socat - /run/haproxy/admin.sock; }
state=/var/lib/haproxy/server-state
ask 'show servers state' > $state
sed -i -e "/^global\$/a \\    server-state-file $state" -e '/^defaults$/a \    load-server-state-from-file global' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
ask 'show servers state' | awk '$2 == "galera" && $4 != "controller1" { $6 = 0; $7 = 1 } 1' > $state
