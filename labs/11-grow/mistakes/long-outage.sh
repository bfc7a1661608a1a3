#!/bin/bash
# The health check refuses the databases for 25 seconds before the change is closed.
set -euo pipefail

everywhere() { for name in controller1 controller2 controller3; do ssh -n $name "$@"; done; }
rm /var/lib/orders/closed
everywhere systemctl stop clustercheck
sleep 25
everywhere systemctl start clustercheck
sleep 8
orders close
