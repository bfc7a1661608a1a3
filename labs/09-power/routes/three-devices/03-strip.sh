#!/bin/bash
# One device for each outlet.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for number in 1 2 3; do
  cat <<CRM
primitive outlet$number stonith:fence_eps \\
  params ip={{labHost}}:{{stripPort}} username=admin password={{bmcPassword}} plug=0$number pcmk_host_list=controller$number \\
  op monitor interval=120s timeout=30s
CRM
done | crm -F configure load update -
timeout 90 crm_resource --wait
