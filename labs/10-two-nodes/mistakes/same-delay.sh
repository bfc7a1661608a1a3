#!/bin/bash
# Both devices got the delay, so the race only begins later.
set -euo pipefail

crm --wait resource param fence-controller2 set pcmk_delay_base 10s
