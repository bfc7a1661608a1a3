#!/bin/bash
# A quorum queue with three members, and no policy that drops messages. The waiting messages stay.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for policy in $(rabbitmqctl -q list_policies -p {{customer}} --formatter json | jq -r ".[].name"); do
  rabbitmqctl -q clear_policy -p {{customer}} "$policy"
done
if rabbitmqctl -q list_queues -p {{customer}} name type | grep -x 'orders.quorum'; then
  for name in controller1 controller2 controller3; do rabbitmq-queues -q grow rabbit@$name all; done
  exit 0
fi

# A queue cannot change its type. In production, stop the programs that use it while the messages move.
python3 - <<'PY'
import pika


def move(source, target):
    channel.queue_declare(target, durable=True, arguments={'x-queue-type': 'quorum'})
    while (message := channel.basic_get(source))[0]:
        delivery, properties, body = message
        channel.basic_publish('', target, body, properties, mandatory=True)
        channel.basic_ack(delivery.delivery_tag)
    channel.queue_delete(source)


url = 'amqp://{{customer}}:{{customerPassword}}@controller1:{{customerBrokerPort}}/{{customer}}'
with pika.BlockingConnection(pika.URLParameters(url)) as connection:
    channel = connection.channel()
    channel.confirm_delivery()
    move('orders', 'orders-moved')
    move('orders-moved', 'orders')
PY
