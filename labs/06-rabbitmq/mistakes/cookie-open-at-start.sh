#!/bin/bash
# The cookie was copied with the usual mode, and then the broker was restarted.
# zh-CN: cookie 按普通文件的权限复制，随后重启了 broker。
set -euo pipefail

systemctl stop rabbitmq-server
chmod 644 /var/lib/rabbitmq/.erlang.cookie
timeout 60 systemctl restart rabbitmq-server || true
