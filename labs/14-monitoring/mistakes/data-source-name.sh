#!/bin/bash
# The exporter is configured as in guides for its older versions.
# zh-CN: exporter 是按照旧版本的指南配置的。
set -euo pipefail

echo 'DATA_SOURCE_NAME="prometheus@unix(/run/mysqld/mysqld.sock)/"' > /etc/default/prometheus-mysqld-exporter
systemctl restart prometheus-mysqld-exporter
# Until systemd has given up.
sleep 5
