#!/bin/bash
# A line was appended to a file whose last line had no line end.
# zh-CN: 向文件追加了一行，而文件原来的最后一行没有换行符。
set -euo pipefail

printf 'log.console = true' >> /etc/rabbitmq/rabbitmq.conf
echo 'log.console.level = info' >> /etc/rabbitmq/rabbitmq.conf
timeout 60 systemctl restart rabbitmq-server || true
