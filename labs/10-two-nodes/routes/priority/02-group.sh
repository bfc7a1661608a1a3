#!/bin/bash
# Two constraints in place of a group.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

crm -F configure load update - <<'CRM'
colocation vip-with-volume inf: vip volume
order vip-before-volume Optional: vip volume
CRM
timeout 90 crm_resource --wait
