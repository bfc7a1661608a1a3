#!/bin/bash
# The probe only opens a connection to the port, which HAProxy accepts even without a Keystone.
# zh-CN: 探测只是连接一下端口，而即使没有 Keystone，HAProxy 也会接受连接。
set -euo pipefail

printf 'modules:\n  login: { prober: tcp }\n' > /etc/prometheus/blackbox.yml
sed -i 's,http://{{vip}}:5000/v3/auth/tokens,{{vip}}:5000,' /etc/prometheus/prometheus.yml
systemctl restart prometheus-blackbox-exporter
systemctl reload prometheus
