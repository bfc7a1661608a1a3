#!/bin/bash
# HAProxy failed to start with a broken file. The file was corrected and the unit was started by hand, but Pacemaker does not know
# that.
# zh-CN: HAProxy 曾因配置错误启动失败。之后改正了文件并手动启动了单元，但 Pacemaker 并不知道。
set -euo pipefail

file=/etc/haproxy/haproxy.cfg
right=$(cat $file)
grep 'server controller[23]' <<< "$right" >> $file
systemctl stop haproxy
timeout 120 bash -c 'until crm_failcount --query --resource haproxy | grep -q INFINITY; do sleep 1; done'
timeout 120 crm_resource --wait
echo "$right" > $file
systemctl reset-failed haproxy || true
systemctl start haproxy
