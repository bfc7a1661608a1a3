#!/bin/bash
# Follows a new switch into the southbound database. `--wait=sb` alone also succeeds when ovn-northd may not write there.
servers() { echo "tcp:{{controller1}}:$1,tcp:{{controller2}}:$1,tcp:{{controller3}}:$1"; }
ovn-nbctl -t 5 --db="$(servers 6641)" --may-exist ls-add quorate-translated &&
  ovn-sbctl -t 5 --db="$(servers 6642)" find Datapath_Binding external_ids:name=quorate-translated | grep -q . && exit
echo 'a new switch does not reach the southbound database. The active ovn-northd says why in /var/log/ovn/ovn-northd.log'
exit 1
