#!/bin/bash
# A database was started with systemctl while Pacemaker had stopped it. The agent refuses to start a second server.
# zh-CN: Pacemaker 停止数据库之后，有人用 systemctl 启动了数据库。资源代理拒绝再启动一个。
set -euo pipefail

crm_resource --quiet --ban --resource galera-clone --node controller3
timeout 120 bash -c 'while crm_resource --locate --resource galera-clone | grep -q controller3; do sleep 1; done'
timeout 180 systemctl start mariadb
crm_resource --clear --resource galera-clone
timeout 120 bash -c 'until crm_failcount --query --resource galera | grep -q INFINITY; do sleep 1; done'
timeout 120 bash -c 'while pgrep -x mariadbd >/dev/null; do sleep 1; done'
