#!/bin/bash
# One API has another password than the account cinder.
set -euo pipefail

sed -i 's/^password = .*/password = CINDER_PASS/' /etc/cinder/cinder.conf.d/api.conf
systemctl restart cinder-api
timeout 200 bash -c "until curl -sf -m 5 -o /dev/null http://$(hostname):8776/healthcheck; do sleep 1; done"
