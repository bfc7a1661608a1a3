#!/bin/bash
# A rule from the internet uses a metric of another exporter.
# zh-CN: 从网上抄来的规则使用了另一个 exporter 的指标。
set -euo pipefail

sed -i 's/rabbitmq_alarms_free_disk_space_watermark/rabbitmq_node_disk_free_alarm/' /etc/prometheus/rules/queues.yml
systemctl reload prometheus
