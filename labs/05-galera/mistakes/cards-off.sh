#!/bin/bash
# The cards of the cluster network were switched off on two controllers, so no node has a majority.
# zh-CN: 两个控制节点的集群网络网卡被关闭了，所以没有节点属于多数派。
set -euo pipefail

ip link set "$(ip -oneline address show to {{prefix}}.1.0/24 | awk '{ print $2 }')" down
timeout 60 bash -c "until mariadb -e \"show status like 'wsrep_cluster_status'\" | grep -q non-Primary; do sleep 1; done"
