#!/bin/bash
# A policy drops messages that wait for a second.
# zh-CN: 一条策略会丢弃等待了一秒的消息。
set -euo pipefail

rabbitmqctl -q set_policy -p {{customer}} tidy . '{"message-ttl": 1000}'
