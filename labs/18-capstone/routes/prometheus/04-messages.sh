#!/bin/bash
# The brokers find each other through their file. Quorum queues are the default of the virtual host.
set -euo pipefail

mkdir -p /etc/rabbitmq /var/lib/rabbitmq
cat > /etc/rabbitmq/rabbitmq.conf <<CONF
listeners.tcp.1 = $(hostname -i):{{customerBrokerPort}}
cluster_partition_handling = pause_minority
cluster_formation.peer_discovery_backend = classic_config
cluster_formation.classic_config.nodes.1 = rabbit@controller1
cluster_formation.classic_config.nodes.2 = rabbit@controller2
cluster_formation.classic_config.nodes.3 = rabbit@controller3
CONF
printf %s '{{clusterPassword}}' > /var/lib/rabbitmq/.erlang.cookie
chmod 400 /var/lib/rabbitmq/.erlang.cookie
apt-get install -y -qq rabbitmq-server python3-pika
[ "$(hostname)" = controller1 ] || exit 0

rabbitmqctl -q await_online_nodes 3 --timeout 300
rabbitmqctl -q add_vhost {{customer}} --default-queue-type quorum
rabbitmqctl -q add_user {{customer}} {{customerPassword}}
rabbitmqctl -q set_permissions -p {{customer}} {{customer}} '.*' '.*' '.*'
# Operators set such limits, so that a queue without a consumer cannot fill the disk.
rabbitmqctl -q set_policy -p {{customer}} limits . '{"message-ttl": 600000, "max-length": 100000}'
for name in controller2 controller3; do
  timeout 300 bash -c "until nc -z $name {{customerBrokerPort}}; do sleep 1; done"
done
python3 - <<'PY'
import pika

url = 'amqp://{{customer}}:{{customerPassword}}@controller1:{{customerBrokerPort}}/{{customer}}'
with pika.BlockingConnection(pika.URLParameters(url)) as connection:
    connection.channel().queue_declare('orders', durable=True)
PY
