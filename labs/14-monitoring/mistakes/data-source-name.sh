#!/bin/bash
# The exporter is configured as in guides for its older versions.
set -euo pipefail

echo 'DATA_SOURCE_NAME="prometheus@unix(/run/mysqld/mysqld.sock)/"' > /etc/default/prometheus-mysqld-exporter
systemctl restart prometheus-mysqld-exporter
# Until systemd has given up.
sleep 5
