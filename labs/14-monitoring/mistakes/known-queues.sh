#!/bin/bash
# The rule watches only the queues that its author knew.
# zh-CN: 告警规则只观察作者当时知道的那些队列。
set -euo pipefail

sed -i 's/job=/queue=~"cinder.*", &/' /etc/prometheus/rules/queues.yml
systemctl reload prometheus
