#!/bin/bash
# The pattern in rule_files matches no file.
set -euo pipefail

sed -i 's/rules\/\*.yml/rules\/*.yaml/' /etc/prometheus/prometheus.yml
systemctl reload prometheus
sleep 3
systemctl restart prometheus-alertmanager
# Until the last heartbeat is too old.
timeout 90 bash -c "until curl -s http://{{labHost}}:{{pagerPort}}/heartbeat | jq -e '.now - .heartbeat.at > 32000'; do sleep 2; done"
