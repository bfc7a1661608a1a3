#!/bin/bash
# The broker's node name has `localhost`, which means another machine on each controller.
# zh-CN: broker 的节点名里写的是 `localhost`，而这个名称在每个控制节点上指的都是不同的机器。
set -euo pipefail

sed -i 's/^NODENAME=.*/NODENAME=rabbit@localhost/' /etc/rabbitmq/rabbitmq-env.conf
timeout 120 systemctl restart rabbitmq-server
