#!/bin/bash
# The values are defaults for all resources, with the time in seconds.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

crm_attribute --type rsc_defaults --name migration-threshold --update 2
minutes={{failureMinutes}}
crm_attribute --type rsc_defaults --name failure-timeout --update $((minutes * 60))
