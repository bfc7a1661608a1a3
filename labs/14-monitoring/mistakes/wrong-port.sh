#!/bin/bash
# The URL of the webhook has a port on which nothing listens.
# zh-CN: webhook 的 URL 中的端口上没有服务在监听。
set -euo pipefail

sed -i 's,{{labHost}}:{{pagerPort}},localhost:5001,' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
# Until the last heartbeat is too old.
timeout 90 bash -c "until curl -s http://{{labHost}}:{{pagerPort}}/heartbeat | jq -e '.now - .heartbeat.at > 32000'; do sleep 2; done"
