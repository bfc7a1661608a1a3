#!/bin/bash
# Only the leader changes the election timer, and each change may at most double it.
set -euo pipefail

wanted={{electionTimer}}
for pair in nb:OVN_Northbound sb:OVN_Southbound; do
  ask="ovn-appctl -T 10 -t /run/ovn/ovn${pair%:*}_db.ctl" name=${pair#*:}
  until now=$($ask cluster/status "$name" | sed -n 's/^Election timer: \([0-9]*\).*/\1/p') && ((now == wanted)); do
    ((SECONDS < 120)) || { echo "the election timer of $name is $now after 120 s" >&2; exit 1; }
    # A follower refuses.
    $ask cluster/change-election-timer "$name" $((2 * now < wanted ? 2 * now : wanted)) &>/dev/null || true
    sleep 0.5
  done
done
