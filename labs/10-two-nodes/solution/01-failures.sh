#!/bin/bash
# The volume service gets one restart on its controller, and moves after the second failure.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

crm resource meta volume set migration-threshold 2
crm resource meta volume set failure-timeout {{failureMinutes}}min
crm_resource --clear --resource volume
crm_resource --cleanup
