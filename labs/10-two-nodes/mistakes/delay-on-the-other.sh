#!/bin/bash
# The delay is on the device that runs on controller1, not on the one that switches it off.
set -euo pipefail

crm resource param fence-controller1 delete pcmk_delay_base
crm --wait resource param fence-controller2 set pcmk_delay_base 10s
