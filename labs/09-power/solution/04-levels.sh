#!/bin/bash
# The BMC first, and the strip if that fails.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

cibadmin --delete-all --force --xpath //fencing-topology 2>/dev/null || true
crm -F configure fencing_topology \
  controller1: fence-controller1 strip \
  controller2: fence-controller2 strip \
  controller3: fence-controller3 strip
