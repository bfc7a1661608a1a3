#!/bin/bash
# A path that is meant for the links in pages also moves the API.
set -euo pipefail

sed -i "s,--cluster.peer-timeout=3s,& --web.external-url=http://$(hostname):9093/alertmanager," /etc/default/prometheus-alertmanager
systemctl restart prometheus-alertmanager
# Until the next scrape.
sleep 12
