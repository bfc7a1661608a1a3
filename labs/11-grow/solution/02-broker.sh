#!/bin/bash
# The new brokers get the cookie of the old one and join it. Then its queue gets members on them.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

members=$(rabbitmqctl -q cluster_status --formatter json | jq -r '.disk_nodes[]')
for name in controller2 controller3; do
  if grep -qx "rabbit@$name" <<<"$members"; then continue; fi
  ssh -n $name systemctl stop rabbitmq-server
  # Each installation has made a cookie of the same size, maybe in the same second.
  rsync -aR --checksum /var/lib/rabbitmq/.erlang.cookie /etc/rabbitmq/rabbitmq.conf --no-implied-dirs $name:/
  timeout 300 ssh -n $name 'systemctl enable --quiet --now rabbitmq-server &&
    rabbitmqctl -q stop_app && rabbitmqctl -q join_cluster rabbit@controller1 && rabbitmqctl -q start_app'
done
for name in controller2 controller3; do rabbitmq-queues -q grow "rabbit@$name" all; done
