#!/bin/bash
# A backend that asks a web service, which does not run, in the place of the broker's own users.
set -euo pipefail

rabbitmq-plugins -q enable --offline rabbitmq_auth_backend_http
chmod 644 /etc/rabbitmq/enabled_plugins
cat >> /etc/rabbitmq/rabbitmq.conf <<'CONF'
auth_backends.1 = http
auth_http.user_path = http://127.0.0.1:18010/user
CONF
timeout 120 systemctl restart rabbitmq-server
