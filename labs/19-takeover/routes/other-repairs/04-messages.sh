#!/bin/bash
# The messages move into a new quorum queue, whatever was wrong with the old one.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for policy in $(rabbitmqctl -q list_policies -p {{customer}} --formatter json | jq -r ".[].name"); do
  rabbitmqctl -q clear_policy -p {{customer}} "$policy"
done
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
