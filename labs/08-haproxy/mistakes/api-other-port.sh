#!/bin/bash
# A server has the port of another API.
# zh-CN: 有一台服务器写的是另一个 API 的端口。
set -euo pipefail

sed -i 's/{{controller3}}:8774/{{controller3}}:8776/' /etc/haproxy/haproxy.cfg
