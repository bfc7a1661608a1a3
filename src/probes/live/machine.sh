#!/bin/sh
# Prints the state of a controller for the live view. As long as the known routes and processes are still there, it starts no
# program and no subshell: one of them costs more than everything else here.
# Usage: machine.sh UNITS PROCESS-NAMES NAME:ARGUMENT-PAIRS [KNOWN-ROUTES [KNOWN-PROCESS-IDS]]

for unit in $1; do
  if [ -e "/lib/systemd/system/$unit.service" ] || [ -e "/etc/systemd/system/$unit.service" ]; then echo "unit $unit"; fi
done

for card in /sys/class/net/*; do
  carrier=0
  read -r carrier <"$card/carrier"
  echo "card ${card##*/} ${carrier:-0}"
done 2>/dev/null

routed=
while read -r branch address _; do
  [ "$branch" != '|--' ] || routed="$routed $address"
done 2>/dev/null </proc/net/fib_trie
echo "routed$routed"
if [ -z "$routed" ] || [ "$routed" != "$4" ]; then
  # A learner may have removed `ip`. The cards of the addresses are then unknown, so they count as those of one that is always up.
  ip -4 -oneline address show || for address in 127.0.0.1 $(hostname -I); do echo "1: lo inet $address scope global"; done
fi

# The state is near the beginning of a long file.
states=
[ $# -ge 5 ] || states=gone
for id in $5; do
  while read -r label state _; do [ "$label" != State: ] || break; done <"/proc/$id/status" || { states=gone && break; }
  states="$states $id $state"
done 2>/dev/null

if [ "$states" != gone ]; then
  echo "states $states"
else
  read -r init </proc/1/stat
  echo "init $init"
  while read -r line; do own=$line; done </proc/self/cgroup
  for folder in /proc/[0-9]*; do
    read -r name <"$folder/comm" || continue
    case " $2 " in *" $name "*) ;; *) continue ;; esac
    # A check runs commands such as `haproxy -c`. They start as this script does: by the engine, and without a terminal.
    read -r _ _ _ parent _ _ terminal _ <"$folder/stat" || continue
    while read -r line; do group=$line; done <"$folder/cgroup"
    if [ "$group" = "$own" ] && [ "$terminal" = 0 ] && [ "$parent" != 1 ]; then continue; fi
    # Daemons of one name are told apart by an argument.
    wanted=
    for pair in $3; do [ "${pair%%:*}" != "$name" ] || wanted="$wanted -e ${pair#*:}"; done
    if [ -n "$wanted" ]; then
      # shellcheck disable=SC2086 # These are several options.
      argument=$(grep -z -x -m 1 $wanted "$folder/cmdline") || continue
      echo "argument ${folder#/proc/} $argument"
    fi
    read -r stat <"$folder/stat" && echo "process $stat"
  done 2>/dev/null
fi
