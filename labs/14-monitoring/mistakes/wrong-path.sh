#!/bin/bash
# The webhook has the address of the pager, but not its path.
set -euo pipefail

sed -i 's,/page$,/alerts,' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
# Until the last heartbeat is too old.
timeout 90 bash -c "until curl -s http://{{labHost}}:{{pagerPort}}/heartbeat | jq -e '.now - .heartbeat.at > 32000'; do sleep 2; done"
