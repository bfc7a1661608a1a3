#!/bin/bash
# A path that is meant for the links in pages also moves the API.
# zh-CN: 一个本来用于通知里链接的路径，同时改变了 API 的位置。
set -euo pipefail

sed -i "s,--cluster.peer-timeout=3s,& --web.external-url=http://$(hostname):9093/alertmanager," /etc/default/prometheus-alertmanager
systemctl restart prometheus-alertmanager
# Until the next scrape.
sleep 12
