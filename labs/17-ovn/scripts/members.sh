#!/bin/bash
# Succeeds if both databases of this controller are members of a cluster that has a leader.
for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  state=$(ovn-appctl -T 5 -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/status "${pair#*:}" 2>&1 | grep -E '^(Status|Leader):' | xargs)
  [[ $state = 'Status: cluster member'* && $state != *unknown ]] || { echo "${pair#*:}: ${state:-no answer}"; exit 1; }
done
