#!/bin/bash
# The services still declare classic queues, each of which lives on one controller.
# zh-CN: 服务声明的仍是经典队列，每个队列只存在于一个控制节点上。
set -euo pipefail

sed -i '/^rabbit_quorum_queue/d' /etc/nova/nova.conf
