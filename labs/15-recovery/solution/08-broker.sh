#!/bin/bash
# The cluster forgets the old broker. The new one joins, and becomes a member of all quorum queues.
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
rabbitmq-queues grow rabbit@controller3 all
