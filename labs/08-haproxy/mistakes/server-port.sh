#!/bin/bash
# A server has the port of its health check.
# zh-CN: 一台服务器的端口写成了健康检查的端口。
set -euo pipefail

sed -i 's/{{controller3}}:3306/{{controller3}}:9200/' /etc/haproxy/haproxy.cfg
