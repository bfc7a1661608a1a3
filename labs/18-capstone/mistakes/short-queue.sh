#!/bin/bash
# A policy drops the oldest messages of a long queue.
# zh-CN: 队列变长时，一条策略会丢弃最早的消息。
set -euo pipefail

rabbitmqctl -q set_policy -p {{customer}} tidy . '{"max-length": 1000}'
