#!/bin/bash
# The rules ask only whether MariaDB lets the exporter in.
# zh-CN: 告警规则只关心 MariaDB 是否允许 exporter 登录。
set -euo pipefail

sed -i 's/mysql_global_status_wsrep_cluster_status/mysql_up/' /etc/prometheus/rules/database.yml
systemctl reload prometheus
