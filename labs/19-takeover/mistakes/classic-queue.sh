#!/bin/bash
# The queue is durable, but has no copies.
# zh-CN: 队列是持久化的，但没有副本。
set -euo pipefail

python3 - <<'PY'
import pika

url = 'amqp://{{customer}}:{{customerPassword}}@controller1:{{customerBrokerPort}}/{{customer}}'
with pika.BlockingConnection(pika.URLParameters(url)) as connection:
    connection.channel().queue_delete('orders')
    connection.channel().queue_declare('orders', durable=True, arguments={'x-queue-type': 'classic'})
PY
