#!/bin/bash
# shellcheck disable=SC2154
# Looks through the victim's broker for the message of boot-queue.sh. It stays in the queue, so that this can be repeated.
set -o pipefail
timeout 15 python3 - <<PY 2>&1 | tail -n 1 || exit 1
import sys
import pika
with pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@$victim/%2F')) as connection:
    for frame, _, body in connection.channel().consume('quorate.boot', inactivity_timeout=3):
        if frame is None:
            sys.exit('the broker of $victim does not deliver the message that was confirmed before the reboot')
        if body == b'$victim':
            break
PY
