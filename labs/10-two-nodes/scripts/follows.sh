#!/bin/bash
# Simulates, on a copy of the configuration, that the volume service has to leave its controller. Then it looks at the order.
cib=$(mktemp)
trap 'rm -f "$cib"' EXIT
cibadmin --query > "$cib" || exit
from=$(crm_resource --locate --quiet --resource volume 2>/dev/null)
[ -n "$from" ] || { echo 'volume is not running'; exit; }
CIB_file=$cib crm_resource --ban --quiet --resource volume --node "$from" &>/dev/null
after=$(crm_simulate --xml-file "$cib" --simulate 2>/dev/null | sed -n '/^Revised/,$p')
place() { sed -nE "s/^[ *]*$1[[:space:]]+\(.*Started +(controller.).*/\1/p" <<< "$after"; }
volume=$(place volume) vip=$(place vip)
[ -n "$volume" ] && [ "$volume" = "$vip" ] || { echo "volume: ${volume:-stopped}, vip: ${vip:-stopped}"; exit; }
ordered='//group/primitive[@id="vip"]/following-sibling::primitive[@id="volume"] | //rsc_order[@first="vip"][@then="volume"] |
  //rsc_order//resource_ref[@id="vip"]/following::resource_ref[@id="volume"][ancestor::rsc_order]'
if cibadmin --query --xpath "$ordered" &>/dev/null; then echo together; else echo 'volume may start before vip'; fi
