#!/bin/bash
# Reads both databases of the next controller as a client does, and prints those that do not show the switch.
case $HOSTNAME in
  controller1) next=controller2 address={{controller2}} ;;
  controller2) next=controller3 address={{controller3}} ;;
  *) next=controller1 address={{controller1}} ;;
esac
has() {
  rows=$(ovsdb-client -t 2 dump "tcp:$address:$1" "${@:2}" 2>/dev/null) || { echo "$next does not answer on port $1"; return; }
  grep -qE '(^|name=){{projectName}}\b' <<< "$rows" || echo "$2 on $next"
}
{ has 6641 OVN_Northbound Logical_Switch name & has 6642 OVN_Southbound Datapath_Binding external_ids; } | sort
