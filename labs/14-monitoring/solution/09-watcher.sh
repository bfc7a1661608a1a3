#!/bin/bash
# The same monitor on controller2. The two Alertmanagers agree on which of them pages.
set -euo pipefail

[ "$(hostname)" = controller2 ] || exit 0

apt-get install -y -qq prometheus prometheus-alertmanager prometheus-blackbox-exporter
rsync -a --delete controller1:/etc/prometheus/ /etc/prometheus/
echo "ARGS='--cluster.listen-address=$(hostname -i):9094 --cluster.peer-timeout=3s \
  --cluster.peer=controller1:9094 --cluster.peer=controller2:9094'" \
  > /etc/default/prometheus-alertmanager
sed -i '/job_name: monitors/,+3d' /etc/prometheus/prometheus.yml
cat >> /etc/prometheus/prometheus.yml <<'CONF'
  - job_name: monitors
    static_configs:
      - { targets: ['controller1:9090', 'controller1:9093'], labels: { node: controller1 } }
      - { targets: ['controller2:9090', 'controller2:9093'], labels: { node: controller2 } }
CONF
systemctl restart prometheus prometheus-alertmanager prometheus-blackbox-exporter
timeout 90 bash -c 'until curl -sf localhost:9090/-/ready && curl -sf localhost:9093/-/ready; do sleep 1; done'
rsync -a /etc/prometheus/prometheus.yml controller1:/etc/prometheus/
ssh -n controller1 systemctl reload prometheus
