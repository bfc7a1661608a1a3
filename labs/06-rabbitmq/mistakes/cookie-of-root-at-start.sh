#!/bin/bash
# root has copied the cookie, which now belongs to root, and has restarted the broker.
# zh-CN: cookie 由 root 复制，所以属于 root，随后重启了 broker。
set -euo pipefail

systemctl stop rabbitmq-server
chown root:root /var/lib/rabbitmq/.erlang.cookie
timeout 60 systemctl restart rabbitmq-server || true
