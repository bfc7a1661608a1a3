#!/bin/bash
# A start of the volume service has failed on one controller. The cause is removed, but Pacemaker still remembers the failure.
# zh-CN: 卷服务曾在一个控制节点上启动失败。原因已经排除，但 Pacemaker 还记着这次失败。
set -euo pipefail

here=$(crm_resource --locate --resource cinder-volume --quiet)
other=controller2
[ "$here" != controller2 ] || other=controller3
crm resource meta cinder-volume set failure-timeout 0
ssh -n $other "echo 'exit 1' >> /etc/default/cinder-volume"
crm resource move cinder-volume $other
timeout 200 bash -c "until crm_failcount --query --resource cinder-volume --node $other | grep -q INFINITY; do sleep 2; done"
ssh -n $other "sed -i '\$d' /etc/default/cinder-volume; systemctl reset-failed cinder-volume"
crm resource clear cinder-volume
crm_resource --wait
