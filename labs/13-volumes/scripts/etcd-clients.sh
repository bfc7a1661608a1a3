#!/bin/bash
# Tooz keeps a connection for its heartbeats, so this shows what the running processes use.
connections=$(ss -Htnp state established 'dport = :2379')
for unit in cinder-api cinder-volume; do
  pids=$(ps -u cinder -o pid=,unit:40= | awk -v unit=$unit.service '$2 == unit { print $1 }' | paste -sd '|')
  peer=$(grep -E "pid=(${pids:-none})," <<<"$connections" | awk '{ sub(/:2379$/, "", $4); print $4; exit }')
  case $peer in
    '') echo "$unit has no connection" ;;
    127.* | '[::1]' | '{{vip}}') echo "$unit is connected" ;;
    *) if [ -n "$(ip address show to "$peer")" ]; then echo "$unit is connected"; else echo "$unit depends on $peer"; fi ;;
  esac
done
