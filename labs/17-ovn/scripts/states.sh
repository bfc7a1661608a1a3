#!/bin/bash
# Prints the state of both databases in their clusters.
for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  name=${pair#*:}
  state=$(ovn-appctl -T 2 -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/status "$name" 2>&1)
  case $state in
    *Status:*) state=$(sed -n 's/^Status: //p; s/^Remotes for joining:/through/p' <<< "$state" | xargs) ;;
    *'unknown cluster'* | *'not a valid command'*) state=standalone ;;
    *) state='no answer' ;;
  esac
  echo "$name: $state"
done
