#!/bin/bash
# A rule from the internet, for a metric of another exporter.
set -euo pipefail

sed -i 's/rabbitmq_alarms_free_disk_space_watermark/rabbitmq_node_disk_free_alarm/' /etc/prometheus/rules/queues.yml
systemctl reload prometheus
