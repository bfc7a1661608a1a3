#!/bin/bash
# A value in the configuration is misspelt. The broker names that value, and exits.
# zh-CN: 配置里有一个取值拼错了：broker 指出是哪一个，然后退出。
set -euo pipefail

sed -i 's/^cluster_partition_handling.*/cluster_partition_handling = pause_minorty/' /etc/rabbitmq/rabbitmq.conf
timeout 60 systemctl restart rabbitmq-server || true
