#!/bin/bash
# Pacemaker starts and watches RabbitMQ's unit on every controller.
set -euo pipefail

systemctl disable --quiet rabbitmq-server
[ "$(hostname)" = controller1 ] || exit 0

crm -F configure load update - <<'CRM'
primitive rabbitmq systemd:rabbitmq-server \
  op start timeout=360s op stop timeout=120s op monitor interval=10s timeout=100s
clone rabbitmq-clone rabbitmq
CRM
timeout 300 crm_resource --wait
