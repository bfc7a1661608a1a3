#!/bin/bash
# The monitor only asks Keystone for its version.
# zh-CN: 监控只向 Keystone 询问版本。
set -euo pipefail

sed -i 's,/v3/auth/tokens --json .*,/v3,' /usr/local/sbin/site-watch
systemctl restart site-watch
