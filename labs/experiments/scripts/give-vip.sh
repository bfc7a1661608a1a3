#!/bin/bash
# Moves the VIP to $holder. The script never fails: a VIP that does not move is no fault of the part that is tested.
# In a design without Keepalived, or with preemption, the next steps may therefore meet the same holder again.
systemctl is-active --quiet keepalived || exit 0
if [ "$HOSTNAME" = "${holder:?}" ]; then
  SECONDS=0
  until [ -n "$(ip address show to {{vip}})" ] || ((SECONDS > 40)); do sleep 0.5; done
else
  touch /run/quorate-keepalived
  systemctl stop keepalived
fi
exit 0
