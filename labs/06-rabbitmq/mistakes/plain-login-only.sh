#!/bin/bash
# The broker offers only the login method PLAIN. pika uses that one, but oslo.messaging uses AMQPLAIN.
# zh-CN: broker 只提供 PLAIN 登录方式。pika 用的是它，但 oslo.messaging 用的是 AMQPLAIN。
set -euo pipefail

echo 'auth_mechanisms.1 = PLAIN' >> /etc/rabbitmq/rabbitmq.conf
systemctl restart rabbitmq-server
