#!/bin/bash
# root has restored the broker's data, so the data now belongs to root.
# zh-CN: broker 的数据由 root 恢复，所以现在属于 root。
set -euo pipefail

systemctl stop rabbitmq-server
chown -R root:root /var/lib/rabbitmq/mnesia
timeout 60 systemctl start rabbitmq-server || true
