#!/bin/bash
# root has copied the cookie while the broker runs, so the cookie now belongs to root.
# zh-CN: broker 运行期间，root 复制了 cookie，所以 cookie 现在属于 root。
set -euo pipefail

chown root:root /var/lib/rabbitmq/.erlang.cookie
