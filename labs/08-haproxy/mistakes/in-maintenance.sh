#!/bin/bash
# A server was taken out of HAProxy for some work, and never put back.
# zh-CN: 一台服务器为了维护从 HAProxy 中摘除，之后没有加回来。
set -euo pipefail

echo 'set server galera/controller2 state maint' | socat - /run/haproxy/admin.sock
