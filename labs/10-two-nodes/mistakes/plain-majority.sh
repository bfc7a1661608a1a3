#!/bin/bash
# The cluster has neither two_node nor a witness.
set -euo pipefail

for node in controller1 controller2; do
  ssh -n $node 'systemctl stop pacemaker corosync-qdevice' &
done
wait
for node in controller1 controller2; do
  ssh -n $node "systemctl stop corosync; sed -i '/^    device {/,/^    }/d' /etc/corosync/corosync.conf"
done
for node in controller1 controller2; do ssh -n $node systemctl start corosync pacemaker; done
timeout 120 sh -c 'until crm_resource --locate --resource volume 2>&1 | grep -q "running on"; do sleep 1; done'
