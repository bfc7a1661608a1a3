#!/bin/bash
# The second Prometheus depends on the Alertmanager of the first.
set -euo pipefail

sed -i "/static_configs: \[targets/s/, 'controller2:9093'//" /etc/prometheus/prometheus.yml
systemctl reload prometheus
# Until Prometheus has renewed its list.
sleep 6
