#!/bin/bash
# The address and the service run on one controller, and the address starts first.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

cibadmin --query --xpath '//group/primitive[@id="volume"]' &>/dev/null || crm -F configure group storage vip volume
timeout 90 crm_resource --wait
