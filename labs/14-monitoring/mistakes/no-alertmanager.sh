#!/bin/bash
# Prometheus was not told where Alertmanager is.
set -euo pipefail

sed -i '/^alerting:/,/9093/d' /etc/prometheus/prometheus.yml
systemctl reload prometheus
sleep 8
systemctl restart prometheus-alertmanager
# Until the last heartbeat is too old.
timeout 90 bash -c "until curl -s http://{{labHost}}:{{pagerPort}}/heartbeat | jq -e '.now - .heartbeat.at > 32000'; do sleep 2; done"
