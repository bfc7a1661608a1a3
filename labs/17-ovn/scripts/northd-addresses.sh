#!/bin/bash
# Prints whether the running ovn-northd has the client ports of all three controllers, or else what it has.
options=$(tr '\0' '\n' < "/proc/$(cat /run/ovn/ovn-northd.pid)/cmdline") || exit
for pair in nb:6641 sb:6642; do
  list=$(sed -n "s/^--ovn${pair%:*}-db=//p" <<< "$options" | tail -n 1)
  count=$(tr , '\n' <<< "$list" | sort -u | grep -cE "^tcp:({{controller1}}|{{controller2}}|{{controller3}}|controller[123]):${pair#*:}$")
  ((count < 3)) || list="three controllers at port ${pair#*:}"
  echo "${pair%:*}: $list"
done
