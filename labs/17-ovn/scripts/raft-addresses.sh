#!/bin/bash
# Prints the Raft addresses of this controller that are not on the cluster network, or have another port.
for triple in nb:OVN_Northbound:6643 sb:OVN_Southbound:6644; do
  IFS=: read -r db name port <<< "$triple"
  status=$(ovn-appctl -t "/run/ovn/ovn${db}_db.ctl" cluster/status "$name") || exit
  sed -n 's/^Address: //p' <<< "$status" |
    grep -vE "^tcp:({{controller1Cluster}}|{{controller2Cluster}}|{{controller3Cluster}}):$port$"
done
