#!/bin/bash
# Exporters on all three, and a page when one of them does not answer.
set -euo pipefail

apt-get install -y -qq prometheus-hacluster-exporter prometheus-mysqld-exporter prometheus-node-exporter
mkdir -p /etc/prometheus
cat > /etc/prometheus/my.cnf <<'CONF'
[client]
user = prometheus
password = unused
socket = /run/mysqld/mysqld.sock
CONF
echo 'ARGS="--config.my-cnf=/etc/prometheus/my.cnf --no-collect.slave_status --no-collect.global_variables \
  --no-collect.info_schema.innodb_cmp --no-collect.info_schema.innodb_cmpmem"' > /etc/default/prometheus-mysqld-exporter
echo 'ARGS="--collector.disable-defaults --collector.textfile"' > /etc/default/prometheus-node-exporter
systemctl reset-failed prometheus-mysqld-exporter
systemctl restart prometheus-mysqld-exporter prometheus-node-exporter
rabbitmq-plugins -q enable rabbitmq_prometheus

[ "$(hostname)" = controller1 ] || exit 0

mariadb -e 'create user if not exists prometheus@localhost identified via unix_socket'
job() {
  echo "  - job_name: $1"
  echo "    metrics_path: $3"
  echo "    static_configs:"
  for name in controller1 controller2 controller3; do
    echo "      - { targets: ['$name:$2'], labels: { node: $name } }"
  done
}
sed -i '/^scrape_configs:/,$d' /etc/prometheus/prometheus.yml
{
  echo 'scrape_configs:'
  job machine 9100 /metrics
  job cluster 9664 /metrics
  job mariadb 9104 /metrics
  job broker 15692 /metrics
  job queues 15692 /metrics/per-object
} >> /etc/prometheus/prometheus.yml
cat > /etc/prometheus/rules/down.yml <<'CONF'
groups:
  - name: down
    rules:
      - alert: Unreachable
        expr: min by (node) (up) == 0
        for: 20s
        annotations:
          summary: '{{ $labels.node }} or one of its exporters does not answer'
CONF
systemctl reload prometheus
