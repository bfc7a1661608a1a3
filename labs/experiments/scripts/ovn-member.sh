#!/bin/bash
# Both databases of this controller are members of a cluster that has a leader, and its ovn-northd could take over.
for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  state=$(ovn-appctl -T 5 -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/status "${pair#*:}" 2>&1 | grep -E '^(Status|Leader):' | xargs)
  [[ $state = 'Status: cluster member'* && $state != *unknown ]] || { echo "${pair#*:}: ${state:-no answer}"; exit 1; }
  state=$(ovn-appctl -T 5 -t ovn-northd "${pair%:*}-connection-status" 2>/dev/null)
  [ "$state" = connected ] || { echo "ovn-northd is not connected to ${pair#*:}"; exit 1; }
done
