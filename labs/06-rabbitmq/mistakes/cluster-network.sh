#!/bin/bash
# The two addresses were mixed up, so the broker waits for clients on the cluster network.
# zh-CN: 两个地址弄混了，broker 在集群网络上等待客户端连接。
set -euo pipefail

sed -i 's/^listeners\..*/listeners.tcp.default = {{controller3Cluster}}:5672/' /etc/rabbitmq/rabbitmq.conf
timeout 120 systemctl restart rabbitmq-server
