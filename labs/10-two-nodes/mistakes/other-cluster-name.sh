#!/bin/bash
# garbd has the name of the Pacemaker cluster, and no unit that starts it again.
# zh-CN: garbd 用的是 Pacemaker 集群的名称，而且没有单元会重新启动它。
set -euo pipefail

sed -i 's/^GALERA_GROUP=.*/GALERA_GROUP={{pacemakerName}}/' /etc/default/garb
sed -i /^Restart/d /etc/systemd/system/garb.service.d/lab.conf
systemctl daemon-reload
systemctl restart garb
timeout 90 sh -c 'while systemctl is-active --quiet garb; do sleep 1; done'
