#!/bin/bash
# A test with netcat still listens on the port of the broker.
# zh-CN: 测试时启动的 netcat 还占着 broker 的端口。
set -euo pipefail

systemctl stop rabbitmq-server
systemd-run --quiet --unit port-test nc -lk {{controller3}} 5672
systemctl start rabbitmq-server || true
