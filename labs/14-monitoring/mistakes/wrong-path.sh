#!/bin/bash
# The webhook has the address of the pager, but not the pager's path.
# zh-CN: webhook 写了寻呼器的地址，却没有写路径。
set -euo pipefail

sed -i 's,/page$,/alerts,' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
# Until the last heartbeat is too old.
timeout 90 bash -c "until curl -s http://{{labHost}}:{{pagerPort}}/heartbeat | jq -e '.now - .heartbeat.at > 32000'; do sleep 2; done"
