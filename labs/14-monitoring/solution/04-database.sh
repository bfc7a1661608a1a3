#!/bin/bash
# A page when a database is outside the primary component, or cannot be asked.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

cat > /etc/prometheus/rules/database.yml <<'CONF'
groups:
  - name: database
    rules:
      - alert: GaleraNotPrimary
        expr: mysql_global_status_wsrep_cluster_status == 0
        for: 10s
        annotations:
          summary: 'the database on {{ $labels.node }} is not Primary'
      - alert: DatabaseDown
        expr: mysql_up == 0
        for: 15s
        annotations:
          summary: 'the database on {{ $labels.node }} does not answer'
CONF
systemctl reload prometheus
