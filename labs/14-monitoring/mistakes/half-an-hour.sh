#!/bin/bash
# The rule waits for half an hour.
# zh-CN: 告警规则要等待半小时。
set -euo pipefail

sed -i 's/for: .*/for: 30m/' /etc/prometheus/rules/quorum.yml
systemctl reload prometheus
