#!/bin/bash
# The controller that runs the volume service wins a race.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

crm_node --force --remove controller3
crm resource meta volume set priority 10
crm configure property priority-fencing-delay=15s
timeout 90 crm_resource --wait
