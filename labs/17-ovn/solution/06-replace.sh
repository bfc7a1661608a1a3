#!/bin/bash
# controller1 can join, too, and no cluster counts a server that no longer exists.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

if grep -qE 'remote-addr=("|$)' /etc/default/ovn-central; then
  sed -i -E 's/(remote-addr=)("|$)/\1{{controller2Cluster}}\2/' /etc/default/ovn-central
  systemctl restart ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
fi

for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  ask="ovn-appctl -T 10 -t /run/ovn/ovn${pair%:*}_db.ctl" name=${pair#*:}
  timeout 90 bash -c "until $ask cluster/status $name 2>/dev/null | grep -q '^Status: cluster member'; do sleep 1; done"
  alive=$(for node in controller1 controller2 controller3; do ssh -n $node "$ask cluster/sid $name" | cut -c 1-4; done)
  for id in $($ask cluster/status "$name" | awk '/^    / { print $1 }' | grep -vxF "$alive"); do
    $ask cluster/kick "$name" "$id"
  done
done
