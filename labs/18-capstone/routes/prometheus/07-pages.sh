#!/bin/bash
# Each controller runs Prometheus with the blackbox exporter, and the Alertmanagers form a cluster.
set -euo pipefail

apt-get install -y -qq --no-install-recommends prometheus prometheus-alertmanager prometheus-blackbox-exporter
cat > /etc/prometheus/blackbox.yml <<'CONF'
modules:
  database: { prober: http, timeout: 4s }
  broker: { prober: tcp, timeout: 4s }
  login:
    prober: http
    timeout: 9s
    http:
      method: POST
      valid_status_codes: [201]
      headers: { Content-Type: application/json }
      body: >-
        {"auth": {"identity": {"methods": ["password"], "password": {"user":
        {"name": "{{customer}}", "domain": {"id": "default"}, "password": "{{customerPassword}}"} } } } }
CONF
job() {
  cat <<CONF
  - job_name: $1
    metrics_path: /probe
    params: { module: [$1] }
    static_configs: [{ targets: [$2] }]
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__param_target], target_label: instance }
      - { target_label: __address__, replacement: '127.0.0.1:9115' }
CONF
}
on_each() { echo "'controller1:$1', 'controller2:$1', 'controller3:$1'"; }
cat > /etc/prometheus/prometheus.yml <<CONF
global: { scrape_interval: 10s, scrape_timeout: 10s, evaluation_interval: 5s }
alerting: { alertmanagers: [{ static_configs: [{ targets: [$(on_each 9093)] }] }] }
rule_files: [site.rules.yml]
scrape_configs:
$(job database "$(on_each 4569)")
$(job broker "$(on_each {{customerBrokerPort}})")
$(job login "'https://{{vip}}:{{customerHttpsPort}}/v3/auth/tokens'")
CONF
cat > /etc/prometheus/site.rules.yml <<'CONF'
groups:
  - name: site
    rules:
      - { alert: DatabaseDown, expr: 'probe_success{job="database"} == 0', for: 10s }
      - { alert: BrokerDown, expr: 'probe_success{job="broker"} == 0', for: 10s }
      - { alert: LoginFails, expr: 'probe_success{job="login"} == 0', for: 10s }
CONF
cat > /etc/prometheus/alertmanager.yml <<'CONF'
route: { receiver: pager, group_by: ['...'], group_wait: 2s, group_interval: 10s, repeat_interval: 1h }
receivers:
  - name: pager
    webhook_configs: [{ url: 'http://{{labHost}}:{{pagerPort}}/page', send_resolved: true }]
CONF
peers=$(printf -- '--cluster.peer=%s:9094 ' {{controller1}} {{controller2}} {{controller3}})
echo "ARGS=\"--cluster.listen-address=$(hostname -i):9094 $peers--cluster.peer-timeout=5s\"" > /etc/default/prometheus-alertmanager
systemctl restart prometheus prometheus-alertmanager prometheus-blackbox-exporter
