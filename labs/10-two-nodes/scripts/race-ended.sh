#!/bin/bash
# Succeeds on the loser when it has booted, which has removed its filter; on the winner when it runs the service alone.
nft list table inet quorate &>/dev/null || exit 0
state=$(crm_mon -1)
grep -qE 'OFFLINE: \[ controller[12] \]' <<< "$state" || { echo 'the other controller has not been fenced'; exit 1; }
grep -qE "volume.*Started $(hostname)" <<< "$state" || { echo 'the winner has not started the volume service'; exit 1; }
