#!/bin/bash
# Connections stay at a backup server when the first server is back.
set -euo pipefail

sed -i 's/ on-marked-up shutdown-backup-sessions//' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
