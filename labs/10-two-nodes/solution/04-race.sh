#!/bin/bash
# controller1 wins a race: the device that switches it off waits first.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

crm resource param fence-controller1 set pcmk_delay_base 10s
crm resource param fence-controller2 delete pcmk_delay_base 2>/dev/null || true
timeout 90 crm_resource --wait
