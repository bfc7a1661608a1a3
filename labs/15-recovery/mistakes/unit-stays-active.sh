#!/bin/bash
# The service stays active after its first run, and a timer starts no active service.
set -euo pipefail
echo RemainAfterExit=yes >> /etc/systemd/system/db-backup.service
systemctl daemon-reload
