#!/bin/bash
# The queue was declared as a classic queue before the services were told to use quorum queues.
# zh-CN: 队列先被声明成了经典队列，之后才让服务改用仲裁队列。
set -euo pipefail

python3 - <<'PY'
import pika

connection = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller2:5672/%2F'))
channel = connection.channel()
channel.queue_delete('notifications.info')
channel.queue_declare('notifications.info', durable=True)
connection.close()
PY
