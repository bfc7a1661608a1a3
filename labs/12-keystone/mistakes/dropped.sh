#!/bin/bash
# A policy was to keep the queue short, and drops every message.
# zh-CN: 一条策略本想让队列保持简短，结果丢弃了所有消息。
set -euo pipefail

rabbitmqctl -q set_policy short '^notifications' '{"max-length": 0}' --apply-to queues
