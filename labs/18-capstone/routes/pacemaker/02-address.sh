#!/bin/bash
# Pacemaker, set up with pcs, runs HAProxy and the VIP.
set -euo pipefail

apt-get install -y -qq corosync pacemaker pacemaker-cli-utils resource-agents pcs fence-agents-redfish
systemctl disable --quiet haproxy
echo 'hacluster:{{clusterPassword}}' | chpasswd
pcs cluster destroy
systemctl start pcsd
touch /run/ready-for-pcs
[ "$(hostname)" = controller1 ] || exit 0

for name in controller2 controller3; do
  timeout 300 bash -c "until ssh -n $name test -e /run/ready-for-pcs; do sleep 2; done"
done
pcs host auth -u hacluster -p '{{clusterPassword}}' controller1 controller2 controller3
pcs cluster setup {{customer}} --enable --start --wait=180 \
  controller1 addr={{controller1Cluster}} addr={{controller1}} \
  controller2 addr={{controller2Cluster}} addr={{controller2}} \
  controller3 addr={{controller3Cluster}} addr={{controller3}}
# Containers see the load of the whole lab host, which would slow Pacemaker down.
pcs property set stonith-enabled=false load-threshold=1000% node-action-limit=8
pcs resource defaults update resource-stickiness=100 failure-timeout=2min
pcs resource create haproxy systemd:haproxy op monitor interval=5s timeout=100s clone
pcs resource create vip ocf:heartbeat:IPaddr2 ip={{vip}} cidr_netmask=24
pcs constraint colocation add vip with haproxy-clone
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
