#!/bin/bash
# The configuration has a typing error. That goes unnoticed, because the running HAProxy does not read its file again.
# zh-CN: 配置中有一处笔误。正在运行的 HAProxy 不会重新读取文件，所以没人察觉。
set -euo pipefail

sed -i 's/^    mode tcp/    mdoe tcp/' /etc/haproxy/haproxy.cfg
