#!/bin/bash
# Every alert that causes no page is taken as a sign of planned work.
# zh-CN: 所有不触发通知的告警都被当成了计划内维护的标志。
set -euo pipefail

sed -i 's/source_matchers: .*/source_matchers: [severity=~"none|heartbeat"]/' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
