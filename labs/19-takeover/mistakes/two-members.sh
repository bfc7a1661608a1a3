#!/bin/bash
# The quorum queue was made when there were two brokers.
# zh-CN: 创建仲裁队列时，只有两个 broker。
set -euo pipefail

python3 - <<'PY'
import pika

url = 'amqp://{{customer}}:{{customerPassword}}@controller1:{{customerBrokerPort}}/{{customer}}'
with pika.BlockingConnection(pika.URLParameters(url)) as connection:
    connection.channel().queue_delete('orders')
    connection.channel().queue_declare('orders', durable=True, arguments={'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 2})
PY
