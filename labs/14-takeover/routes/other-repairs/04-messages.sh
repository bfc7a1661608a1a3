#!/bin/bash
# The queue starts with one member, and grows to three.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

python3 - <<'PY'
import pika

url = 'amqp://{{customer}}:{{customerPassword}}@controller1:{{customerBrokerPort}}/{{customer}}'
with pika.BlockingConnection(pika.URLParameters(url)) as connection:
    connection.channel().queue_delete('orders')
    connection.channel().queue_declare('orders', durable=True, arguments={'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 1})
PY
for name in controller2 controller3; do rabbitmq-queues -q grow rabbit@$name all; done
