#!/bin/bash
# Any program with an exit code is a plug-in.
set -euo pipefail

cat > /etc/watch-plugins/quorum <<'CONF'
check $HOSTNAME "$HOSTNAME has no quorum" corosync-quorumtool -s
CONF
