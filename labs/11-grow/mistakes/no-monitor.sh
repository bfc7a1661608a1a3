#!/bin/bash
# The resource of the brokers has no monitor, and their unit is disabled only on controller1.
set -euo pipefail

cibadmin --delete --xpath '//primitive[@id="rabbitmq"]//op[@name="monitor"]'
for name in controller2 controller3; do ssh -n $name systemctl enable --quiet rabbitmq-server; done
