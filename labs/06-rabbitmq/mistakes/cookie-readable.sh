#!/bin/bash
# The cookie was copied with the usual mode, so everybody can read it. The running broker does not mind.
# zh-CN: cookie 按普通文件的权限复制，任何人都能读。正在运行的 broker 不受影响。
set -euo pipefail

chmod 644 /var/lib/rabbitmq/.erlang.cookie
