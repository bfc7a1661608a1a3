#!/bin/bash
# Prints how many servers each cluster counts, and the old ids that have the address of this server.
for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  status=$(ovn-appctl -T 2 -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/status "${pair#*:}")
  old=$(grep -F " at $(sed -n 's/^Address: //p' <<< "$status"))" <<< "$status" | grep -vF '(self)' | awk '{ print $1 }' | xargs)
  echo "${pair#*:}: $(grep -c '^    .* at ' <<< "$status")${old:+, with the old id $old of this server}"
done
