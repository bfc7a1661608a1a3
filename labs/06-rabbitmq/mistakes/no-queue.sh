#!/bin/bash
# The queue was never declared.
# zh-CN: 队列从未被声明过。
set -euo pipefail

rabbitmqctl -q delete_queue notifications.info
