#!/bin/bash
# The webhook is not told when an alert ends.
# zh-CN: 告警结束时，webhook 收不到通知。
set -euo pipefail

sed -i 's/send_resolved: true/send_resolved: false/' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
