#!/bin/bash
# The queue was declared anew to give it three members, and its messages are gone.
set -euo pipefail

systemctl stop orders
rabbitmqctl -q delete_queue orders
python3 - <<'PY'
import pika

connection = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
connection.channel().queue_declare('orders', durable=True, arguments={'x-queue-type': 'quorum'})
connection.close()
PY
systemctl start orders
