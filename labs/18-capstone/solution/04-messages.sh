#!/bin/bash
# Three brokers and a quorum queue. The files are written before the first start, which saves a restart.
set -euo pipefail

mkdir -p /etc/rabbitmq /var/lib/rabbitmq
before=$(cat /etc/rabbitmq/rabbitmq.conf /var/lib/rabbitmq/.erlang.cookie 2>/dev/null || true)
cat > /etc/rabbitmq/rabbitmq.conf <<CONF
listeners.tcp.default = $(hostname -i):{{customerBrokerPort}}
cluster_partition_handling = pause_minority
CONF
printf %s '{{clusterPassword}}' > /var/lib/rabbitmq/.erlang.cookie
chmod 400 /var/lib/rabbitmq/.erlang.cookie
[ "$before" = "$(cat /etc/rabbitmq/rabbitmq.conf /var/lib/rabbitmq/.erlang.cookie)" ] || pkill -x beam.smp || true
timeout 60 bash -c "while pgrep -x beam.smp && ! nc -z $HOSTNAME {{customerBrokerPort}}; do sleep 1; done"
apt-get install -y -qq rabbitmq-server python3-pika
systemctl start rabbitmq-server
[ "$(hostname)" = controller1 ] || exit 0

members=$(rabbitmqctl -q cluster_status --formatter json | jq -r '.disk_nodes[]')
for name in controller2 controller3; do
  timeout 300 bash -c "until ssh -n $name systemctl is-active rabbitmq-server; do sleep 2; done"
  [[ $members != *$name* ]] || continue
  rabbitmqctl -q -n rabbit@$name stop_app
  rabbitmqctl -q -n rabbit@$name join_cluster rabbit@controller1
  rabbitmqctl -q -n rabbit@$name start_app
done
rabbitmqctl -q add_vhost {{customer}}
rabbitmqctl -q add_user {{customer}} {{customerPassword}} || rabbitmqctl -q change_password {{customer}} {{customerPassword}}
rabbitmqctl -q set_permissions -p {{customer}} {{customer}} '.*' '.*' '.*'
python3 - <<'PY'
import pika

url = 'amqp://{{customer}}:{{customerPassword}}@controller1:{{customerBrokerPort}}/{{customer}}'
with pika.BlockingConnection(pika.URLParameters(url)) as connection:
    connection.channel().queue_delete('orders')
    connection.channel().queue_declare('orders', durable=True, arguments={'x-queue-type': 'quorum'})
PY
