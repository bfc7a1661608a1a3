#!/bin/bash
# One device for the three outlets.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

crm -F configure load update - <<'CRM'
primitive strip stonith:fence_eps \
  params ip={{labHost}}:{{stripPort}} username=admin password={{bmcPassword}} \
    pcmk_host_map="controller1:01;controller2:02;controller3:03" \
  op monitor interval=60s timeout=30s
CRM
crm_resource --cleanup
timeout 90 crm_resource --wait
