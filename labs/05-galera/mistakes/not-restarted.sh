#!/bin/bash
# Somebody wanted to examine a crashed server, so systemd no longer restarts MariaDB.
# zh-CN: 有人想检查崩溃的服务器，所以 systemd 不再自动重启 MariaDB。
set -euo pipefail

mkdir -p /etc/systemd/system/mariadb.service.d
printf '[Service]\nRestart=no\n' > /etc/systemd/system/mariadb.service.d/restart.conf
systemctl daemon-reload
