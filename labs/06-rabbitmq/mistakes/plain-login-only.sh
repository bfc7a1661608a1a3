#!/bin/bash
# The broker offers only the login method PLAIN. pika uses that one, but oslo.messaging uses AMQPLAIN.
set -euo pipefail

echo 'auth_mechanisms.1 = PLAIN' >> /etc/rabbitmq/rabbitmq.conf
systemctl restart rabbitmq-server
