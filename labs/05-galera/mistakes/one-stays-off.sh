#!/bin/bash
# All three servers were killed at the same moment, and only two were started again. The script freezes them first, so that no
# server sees the others leave.
# zh-CN: 三台服务器同时被杀掉，之后只启动了两台。
set -euo pipefail

# All three are frozen first, so that none sees the others leave.
systemctl kill --signal=STOP mariadb
sleep 3
systemctl stop --no-block mariadb
systemctl kill --signal=KILL mariadb
systemctl stop mariadb
[ "$(hostname)" != controller3 ] || exit 0
systemctl start --no-block mariadb
sleep 15
