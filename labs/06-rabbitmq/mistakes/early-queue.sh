#!/bin/bash
# A service declared its queue before the other brokers had joined.
# zh-CN: 其他 broker 还没有加入集群，服务就声明了队列。
set -euo pipefail

python3 - <<'PY'
import pika
connection = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1:5672/%2F'))
arguments = {'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 1}
connection.channel().queue_declare('scheduler', durable=True, arguments=arguments)
connection.close()
PY
