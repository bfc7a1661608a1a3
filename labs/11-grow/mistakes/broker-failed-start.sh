#!/bin/bash
# The broker failed to start with a broken file. The file is right again, but Pacemaker remembers the failure.
# zh-CN: broker 曾因配置错误启动失败。文件已经改正，但 Pacemaker 还记着这次失败。
set -euo pipefail

file=/etc/rabbitmq/rabbitmq.conf
echo 'net_ticktime = twenty' >> $file
systemctl stop rabbitmq-server
timeout 240 bash -c 'until crm_failcount --query --resource rabbitmq | grep -q INFINITY; do sleep 1; done'
sed -i '$d' $file
