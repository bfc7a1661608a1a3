#!/bin/bash
# HAProxy learns of the new databases, and Corosync of the new nodes. Maintenance mode keeps the VIP while quorum is missing.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

file=/etc/haproxy/haproxy.cfg
if ! grep -q 'server controller2' $file; then
  echo '    server controller2 {{controller2}}:3306 check backup' >> $file
  echo '    server controller3 {{controller3}}:3306 check backup' >> $file
  systemctl reload haproxy
fi
for name in controller2 controller3; do
  rsync -a $file $name:$file
  ssh -n $name systemctl try-reload-or-restart haproxy
done

file=/etc/corosync/corosync.conf
if [ "$(crm_node --partition | wc -w)" != 3 ]; then
  crm -F configure property maintenance-mode=true
  sed -i '/^nodelist/,$d' $file
  cat >> $file <<'CONF'
nodelist {
    node {
        name: controller1
        nodeid: 1
        ring0_addr: {{controller1}}
        ring1_addr: {{controller1Cluster}}
    }
    node {
        name: controller2
        nodeid: 2
        ring0_addr: {{controller2}}
        ring1_addr: {{controller2Cluster}}
    }
    node {
        name: controller3
        nodeid: 3
        ring0_addr: {{controller3}}
        ring1_addr: {{controller3Cluster}}
    }
}
CONF
  corosync-cfgtool -R
  for name in controller2 controller3; do
    scp -qp $file /etc/corosync/authkey $name:/etc/corosync/
    ssh -n $name systemctl enable --quiet --now corosync pacemaker
  done
  timeout 180 bash -c 'until cibadmin --query --scope status | grep -c "<node_state .*join=.member" | grep -qx 3; do sleep 1; done'
fi

for name in controller1 controller2 controller3; do
  cat <<CRM
primitive fence-$name stonith:fence_redfish \\
  params ip={{labHost}} ipport={{bmcPort}} username=admin password={{bmcPassword}} ssl_insecure=1 \\
    systems_uri=/redfish/v1/Systems/$name pcmk_host_list=$name \\
  op monitor interval=120s timeout=60s
location fence-$name-elsewhere fence-$name -inf: $name
CRM
done | crm -F configure load update -
crm -F configure property stonith-enabled=true maintenance-mode=false
timeout 180 crm_resource --wait
