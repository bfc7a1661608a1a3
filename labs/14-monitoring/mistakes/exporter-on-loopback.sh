#!/bin/bash
# The exporter listens only on the loopback address, so Prometheus cannot reach it.
# zh-CN: exporter 只监听回环地址，所以 Prometheus 连不上。
set -euo pipefail

sed -i 's/^ARGS="/&--web.listen-address=127.0.0.1:9100 /' /etc/default/prometheus-node-exporter
systemctl restart prometheus-node-exporter
# Until the next scrape.
sleep 12
