#!/bin/bash
# The time has no unit, so it is in seconds.
set -euo pipefail

crm resource meta volume set failure-timeout {{failureMinutes}}
