#!/bin/bash
# The new broker is added to one queue after another.
set -euo pipefail

[ "$(hostname)" = controller3 ] || exit 0

if ! rabbitmqctl -q cluster_status --formatter json | jq -e '.running_nodes | length == 3'; then
  systemctl stop rabbitmq-server
  ssh -n controller1 rabbitmqctl forget_cluster_node rabbit@controller3 || true
  rsync -a controller1:/var/lib/rabbitmq/.erlang.cookie /var/lib/rabbitmq/
  systemctl start rabbitmq-server
  rabbitmqctl stop_app
  rabbitmqctl join_cluster rabbit@controller1
  rabbitmqctl start_app
fi
for queue in $(rabbitmqctl -s list_queues name type | awk '$2 == "quorum" { print $1 }'); do
  rabbitmq-queues add_member "$queue" rabbit@controller3
done
