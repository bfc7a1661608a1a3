#!/bin/bash
# shellcheck disable=SC2154
# Sends the victim's name to a replicated queue through the broker of this controller, with a confirmation.
set -o pipefail
timeout 15 python3 - <<PY 2>&1 | tail -n 1 || exit 1
import pika
with pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@$(hostname)/%2F')) as connection:
    channel = connection.channel()
    channel.queue_declare('quorate.boot', durable=True, arguments={'x-queue-type': 'quorum'})
    channel.confirm_delivery()
    channel.basic_publish('', 'quorate.boot', '$victim', pika.BasicProperties(delivery_mode=2), mandatory=True)
PY
