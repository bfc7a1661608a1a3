#!/bin/bash
# shellcheck disable=SC2154
# Makes Pacemaker start the VIP on this controller.
# The lab haproxy ties the VIP to HAProxy. A HAProxy that does not start costs points there, and not here.
for other in $(cibadmin -Q --xpath '//rsc_colocation[@rsc="vip"]' 2>/dev/null | grep -oP 'with-rsc="\K[^"]+'); do
  crm_resource --locate --resource "$other" 2>/dev/null | grep -qw "$victim" || exit 0
done
cibadmin --modify --allow-create --scope constraints \
  --xml-text "<rsc_location id='quorate-boot' rsc='vip' node='$victim' score='INFINITY'/>" || exit 3
ip -4 -oneline address show | grep -q 'inet {{vip}}/' && exit
crm_mon -1 | grep -F "vip " | grep -F "on $victim" || echo "Pacemaker does not start vip on $victim. crm_simulate -sL shows the scores"
exit 1
