#!/bin/bash
# Prometheus and Alertmanager on controller1, with a rule that always fires: the heartbeat.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

apt-get install -y -qq prometheus prometheus-alertmanager
cat > /etc/prometheus/prometheus.yml <<'CONF'
global: { scrape_interval: 10s, evaluation_interval: 5s }
rule_files: [rules/*.yml]
alerting:
  alertmanagers:
    - static_configs: [targets: ['controller1:9093', 'controller2:9093']]
CONF
mkdir -p /etc/prometheus/rules
cat > /etc/prometheus/rules/heartbeat.yml <<'CONF'
groups:
  - name: heartbeat
    rules:
      - alert: Heartbeat
        expr: vector(1)
        labels: { severity: heartbeat }
CONF
cat > /etc/prometheus/alertmanager.yml <<'CONF'
route:
  receiver: pager
  group_by: [alertname]
  group_wait: 1s
  group_interval: 5s
  routes:
    - { matchers: [severity=heartbeat], repeat_interval: 5s }
    - { matchers: [severity=none], receiver: nobody }
receivers:
  - name: nobody
  - name: pager
    webhook_configs:
      - url: http://{{labHost}}:{{pagerPort}}/page
        send_resolved: true
CONF
echo "ARGS='--cluster.listen-address=$(hostname -i):9094 --cluster.peer-timeout=3s \
  --cluster.peer=controller1:9094 --cluster.peer=controller2:9094'" \
  > /etc/default/prometheus-alertmanager
systemctl restart prometheus prometheus-alertmanager
timeout 90 bash -c 'until curl -sf localhost:9090/-/ready && curl -sf localhost:9093/-/ready; do sleep 1; done'
