#!/bin/bash
# The webhook is not told when an alert ends.
set -euo pipefail

sed -i 's/send_resolved: true/send_resolved: false/' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
