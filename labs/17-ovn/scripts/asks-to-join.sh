#!/bin/bash
# Succeeds if both databases wait to join through another controller.
for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  name=${pair#*:}
  status=$(ovn-appctl -T 5 -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/status "$name" 2>&1)
  own=$(sed -n 's/^Address: //p' <<< "$status")
  case $status in
    *'Status: cluster member'*) echo "$name has created a new, empty cluster. Name another controller to join through"; exit 1 ;;
    *'Status: joining'*) ;;
    *) echo "$name does not start without its file: $(journalctl -u "ovn-ovsdb-server-${pair%:*}" -o cat -n 20 | grep -i 'error\|ovsdb-tool' | tail -n 1)"; exit 1 ;;
  esac
  remotes=$(sed -n 's/^Remotes for joining: //p' <<< "$status")
  xargs -n 1 <<< "$remotes" | grep -vxF "$own" | grep -qE ':({{controller1Cluster}}|{{controller2Cluster}}|{{controller3Cluster}}):664[34]$' ||
    { echo "$name wants to join through '$remotes', which is not the Raft port of another controller"; exit 1; }
done
