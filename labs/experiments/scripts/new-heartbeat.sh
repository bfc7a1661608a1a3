#!/bin/bash
# shellcheck disable=SC2154
answer=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/heartbeat) || exit 3
echo 'no heartbeat has arrived since the controller was switched on'
jq -e --argjson since "$repairAt" '.heartbeat.at / 1000 > $since' <<< "$answer" >/dev/null
