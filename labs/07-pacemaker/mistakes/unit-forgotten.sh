#!/bin/bash
# Only the controller that runs the volume service has got its unit.
set -euo pipefail

crm_resource --locate --resource volume | grep -q "$(hostname)" && exit 0
rm /etc/systemd/system/lab-volume.service
systemctl daemon-reload
