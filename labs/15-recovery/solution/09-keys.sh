#!/bin/bash
# The keys come from a survivor: those in the backup are older.
set -euo pipefail

[ "$(hostname)" = controller3 ] || exit 0

rsync -a --checksum --delete controller1:/etc/keystone/{fernet,credential}-keys \
  /etc/keystone/
systemctl start keystone placement-api
timeout 240 bash -c 'until curl -sf --max-time 5 controller3:5000/v3 && curl -sf --max-time 5 controller3:8778; do sleep 1; done'
