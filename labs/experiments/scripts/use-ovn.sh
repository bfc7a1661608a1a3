#!/bin/bash
# shellcheck disable=SC2154
# Reads the two databases of the victim as a client does.
address=$(getent ahostsv4 "$victim" | awk '{ print $1; exit }')
ovn-nbctl -t 5 --no-leader-only --db="tcp:$address:6641" ls-list | grep -qF "(quorate-$victim)" ||
  { echo "the northbound database of $victim does not show a switch that was added before the reboot"; exit 1; }
ovn-sbctl -t 5 --no-leader-only --db="tcp:$address:6642" find Datapath_Binding external_ids:name='"{{projectName}}"' | grep -q . ||
  { echo "the southbound database of $victim does not show the switch {{projectName}}"; exit 1; }
