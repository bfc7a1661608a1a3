#!/bin/bash
# Pacemaker ignores quorum while the nodes join.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

crm -F configure property no-quorum-policy=ignore
sed -i '$d' /etc/corosync/corosync.conf
node() { printf '    node {\n        name: controller%s\n        nodeid: %s\n        ring0_addr: %s\n        ring1_addr: %s\n    }\n' "$1" "$@"; }
{ node 2 {{controller2}} {{controller2Cluster}}; node 3 {{controller3}} {{controller3Cluster}}; echo '}'; } >> /etc/corosync/corosync.conf
printf '    server controller%s %s:3306 check backup\n' 2 {{controller2}} 3 {{controller3}} >> /etc/haproxy/haproxy.cfg
systemctl reload haproxy
corosync-cfgtool -R
for name in controller2 controller3; do
  rsync -aR /etc/corosync/{corosync.conf,authkey} /etc/haproxy/haproxy.cfg $name:/
  ssh -n $name systemctl enable --quiet --now corosync pacemaker
done
timeout 180 bash -c 'until crm_mon -1 | grep -q "Online: . controller1 controller2 controller3"; do sleep 1; done'

for name in controller1 controller2 controller3; do
  echo "primitive bmc-$name stonith:fence_redfish params ip={{labHost}} ipport={{bmcPort}} username=admin" \
    "password={{bmcPassword}} ssl_insecure=1 systems_uri=/redfish/v1/Systems/$name pcmk_host_list=$name"
done | crm -F configure load update -
crm -F configure property stonith-enabled=true no-quorum-policy=stop
timeout 180 crm_resource --wait
