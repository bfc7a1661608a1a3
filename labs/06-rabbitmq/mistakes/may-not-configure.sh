#!/bin/bash
# The user may write and read, but may not declare queues.
# zh-CN: 该用户可以读写，却不能声明队列。
set -euo pipefail

rabbitmqctl -q set_permissions openstack '^$' '.*' '.*'
