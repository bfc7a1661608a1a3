#!/bin/bash
# Percona's plug-in reads a variable of the status.
set -euo pipefail

cat > /etc/watch-plugins/database <<'CONF'
check $HOSTNAME "Galera on $HOSTNAME is not Primary" \
  pmp-check-mysql-status -x wsrep_cluster_status -T str -C != -c Primary
CONF
