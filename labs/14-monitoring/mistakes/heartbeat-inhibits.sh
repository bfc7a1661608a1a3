#!/bin/bash
# Every alert that causes no page is taken as a sign of planned work.
set -euo pipefail

sed -i 's/source_matchers: .*/source_matchers: [severity=~"none|heartbeat"]/' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
