#!/bin/bash
# controller3 leaves the cluster. The other two use two_node, unless they have a witness already.
set -euo pipefail

if [ "$(hostname)" = controller3 ]; then
  systemctl disable --quiet --now pacemaker corosync
  exit
fi

timeout 120 ssh -n controller3 'while systemctl is-active --quiet corosync; do sleep 1; done'
file=/etc/corosync/corosync.conf
perl -0pi -e 's/[ \t]*node \{[^}]*controller3[^}]*\}\n//' $file
sed -i '/two_node:\|wait_for_all:/d' $file
grep -q 'model: net' $file || sed -i 's/^\( *\)provider: corosync_votequorum/&\n\1two_node: 1/' $file
systemctl start corosync pacemaker

[ "$(hostname)" = controller1 ] || exit 0
timeout 120 ssh -n controller2 "while grep -q controller3 $file || ! grep -qE 'two_node|model: net' $file; do sleep 1; done"
corosync-cfgtool -R
if crm configure show fence-controller3 &>/dev/null; then
  crm --wait resource stop fence-controller3
  crm -F configure delete fence-controller3
fi
crm_node --force --remove controller3
timeout 90 crm_resource --wait
