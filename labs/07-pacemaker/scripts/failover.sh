#!/bin/bash
# Lets Pacemaker's scheduler work out what it would do if this controller failed now. Nothing changes.
systemctl is-active --quiet pacemaker || { echo 'Pacemaker does not run'; exit 2; }
plan=$(crm_simulate --live-check --simulate --node-fail "$HOSTNAME" 2>/dev/null) || exit 124
# Clones have no line for each instance, and need no other place.
stranded=$(awk -v here="$HOSTNAME" '
  /^Revised/ { after = 1 }
  $3 !~ /^\(.*\):$/ { next }
  !after && $4 == "Started" && $5 == here { ran[$2] }
  after && $4 == "Started" && $5 != here { delete ran[$2] }
  END { if (after) for (name in ran) print name }' <<<"$plan" | sort | xargs)
[ -z "$stranded" ] || { echo "if $HOSTNAME failed now, no other controller would start: $stranded"; exit 1; }
