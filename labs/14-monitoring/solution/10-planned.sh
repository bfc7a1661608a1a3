#!/bin/bash
# A controller in standby mutes the alerts that are about it. A node that joins counts as in standby for a moment.
set -euo pipefail

[ "$(hostname)" != controller3 ] || exit 0

cat > /etc/prometheus/rules/standby.yml <<'CONF'
groups:
  - name: standby
    rules:
      - alert: InStandby
        expr: >
          max by (node) (label_replace(ha_cluster_pacemaker_nodes{status="standby"},
          "node", "$1", "exported_node", "(.*)")) == 1
        for: 15s
        labels: { severity: none }
CONF
sed -i '/^inhibit_rules:/,$d' /etc/prometheus/alertmanager.yml
cat >> /etc/prometheus/alertmanager.yml <<'CONF'
inhibit_rules:
  - source_matchers: [alertname=InStandby]
    target_matchers: [alertname!=BrokerAlarm]
    equal: [node]
CONF
systemctl reload prometheus prometheus-alertmanager
