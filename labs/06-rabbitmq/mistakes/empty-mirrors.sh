#!/bin/bash
# Classic queues have mirrors, but a mirror that comes later than the messages is not synchronised.
# zh-CN: 经典队列有镜像，但晚于消息加入的镜像不会同步。
set -euo pipefail

sed -i '/^rabbit_quorum_queue/d' /etc/{nova,cinder,neutron,ceilometer}/*.conf
[ "$(hostname)" = controller1 ] || exit 0
rabbitmqctl -q set_policy --apply-to queues ha-all '^(?!amq[.]).*' '{"ha-mode": "all"}'
