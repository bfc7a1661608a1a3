#!/bin/bash
# memcached listens on the cluster network, where the API services do not look for it.
# zh-CN: memcached 监听的是集群网络，而 API 服务不会到那里连接。
set -euo pipefail

sed -i 's/^-l .*/-l {{controller3Cluster}}/' /etc/memcached.conf
systemctl restart memcached
timeout 10 bash -c 'until nc -z {{controller3Cluster}} 11211; do sleep 0.1; done'
