#!/bin/bash
# The rights in the virtual host cover only one queue.
# zh-CN: 虚拟主机里的权限只涵盖一个队列。
set -euo pipefail

rabbitmqctl -q set_permissions -p {{customer}} {{customer}} '^orders$' '^(orders|amq\.default)$' '^orders$'
