#!/bin/bash
# ovn-northd and the command line know all three servers, and find the leader themselves.
set -euo pipefail

nb=tcp:{{controller1}}:6641,tcp:{{controller2}}:6641,tcp:{{controller3}}:6641
sb=${nb//:6641/:6642}
echo "export OVN_NB_DB=$nb OVN_SB_DB=$sb" > /etc/profile.d/ovn.sh

file=/etc/ovn/ovn-northd-db-params.conf
if [ "$(cat $file 2>/dev/null)" != "--ovnnb-db=$nb --ovnsb-db=$sb" ]; then
  echo "--ovnnb-db=$nb --ovnsb-db=$sb" > $file
  systemctl restart ovn-northd
fi

[ "$(hostname)" = controller1 ] || exit 0
timeout 90 bash -c "until ovn-nbctl -t 10 --db=$nb --wait=sb --may-exist ls-add {{projectName}} -- sync 2>/dev/null; do sleep 1; done" ||
  { echo 'ovn-northd has not written to the southbound database after 90 s' >&2; exit 1; }
