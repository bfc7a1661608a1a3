#!/bin/bash
# Prints the role of one database server for the live view. Usage: role.sh nb OVN_Northbound
[ -x /usr/bin/ovn-northd ] || exit 0
# On an overloaded host, a late answer keeps the last cell. A halted leader would then stand beside the new one.
if read -r pid < "/run/ovn/ovn$1_db.pid" && read -r _ _ state _ < "/proc/$pid/stat" && [ "$state" = T ]; then
  echo halted
  exit 2
fi
status=$(ovn-appctl -t "/run/ovn/ovn$1_db.ctl" cluster/status "$2" 2>&1)
case $status in
  *'unknown cluster'* | *'not a valid command'*) echo standalone; exit 1 ;;
  *'Status: joining'*) echo joining; exit 1 ;;
  *'Status: cluster member'*) sed -n 's/^Role: //p' <<< "$status"; [[ $status != *'Leader: unknown'* ]] ;;
  *Status:*) awk '$1 == "Status:" { print $2 }' <<< "$status"; exit 2 ;;
  *) echo stopped; exit 2 ;;
esac
