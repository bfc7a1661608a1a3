#!/bin/bash
# The exporter is closed to the network, and so to Prometheus.
set -euo pipefail

sed -i 's/^ARGS="/&--web.listen-address=127.0.0.1:9100 /' /etc/default/prometheus-node-exporter
systemctl restart prometheus-node-exporter
# Until the next scrape.
sleep 12
