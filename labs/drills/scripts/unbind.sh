#!/bin/bash
# Removes the binding through which calls reach the queue of their server.
python3 - <<'PY'
import pika

url = 'amqp://openstack:{{messagePassword}}@{{controller1}}:5672/%2F'
with pika.BlockingConnection(pika.URLParameters(url)) as connection:
    connection.channel().queue_unbind('quorate.compute', 'quorate', 'quorate.compute')
PY
