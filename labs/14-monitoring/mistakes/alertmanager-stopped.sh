#!/bin/bash
# Alertmanager does not run.
set -euo pipefail

systemctl stop prometheus-alertmanager
# Until the last heartbeat is too old.
timeout 90 bash -c "until curl -s http://{{labHost}}:{{pagerPort}}/heartbeat | jq -e '.now - .heartbeat.at > 32000'; do sleep 2; done"
