#!/bin/bash
# A login through the VIP at every scrape, and a page when it fails.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

apt-get install -y -qq prometheus-blackbox-exporter
# shellcheck source=/dev/null
. /root/openrc
openstack user create --or-show --password {{servicePassword}} monitor
cat > /etc/prometheus/blackbox.yml <<'CONF'
modules:
  login:
    prober: http
    timeout: 5s
    http:
      method: POST
      headers: { Content-Type: application/json }
      body: >
        {"auth": {"identity": {"methods": ["password"], "password": {"user":
        {"name": "monitor", "domain": {"id": "default"}, "password": "{{servicePassword}}"} } } } }
      valid_status_codes: [201]
CONF
chown root:prometheus /etc/prometheus/blackbox.yml
chmod 640 /etc/prometheus/blackbox.yml
systemctl restart prometheus-blackbox-exporter
sed -i '/job_name: login/,+4d' /etc/prometheus/prometheus.yml
cat >> /etc/prometheus/prometheus.yml <<'CONF'
  - job_name: login
    metrics_path: /probe
    params: { module: [login], target: ['http://{{vip}}:5000/v3/auth/tokens'] }
    static_configs:
      - targets: ['localhost:9115']
CONF
cat > /etc/prometheus/rules/users.yml <<'CONF'
groups:
  - name: users
    rules:
      - alert: LoginFails
        expr: absent(probe_success == 1)
        for: 20s
        annotations:
          summary: users cannot log in
CONF
systemctl reload prometheus
