#!/bin/bash
# Each controller looks at its own Corosync, and at its links.
set -euo pipefail

cat > /etc/watch-plugins/reserve <<'CONF'
check $HOSTNAME "Corosync does not answer on $HOSTNAME" corosync-cfgtool -s
check $HOSTNAME "a link of $HOSTNAME is down" sh -c '! corosync-cfgtool -s | grep disconnected | sort | uniq -u | grep -q .'
CONF
