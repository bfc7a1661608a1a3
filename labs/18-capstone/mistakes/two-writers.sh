#!/bin/bash
# Connections stay at a backup server when the first server is back.
# zh-CN: 第一台服务器恢复之后，连接仍然留在备用服务器上。
set -euo pipefail

sed -i 's/ on-marked-up shutdown-backup-sessions//' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
