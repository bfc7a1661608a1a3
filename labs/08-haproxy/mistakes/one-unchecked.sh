#!/bin/bash
# One server lacks the word `check`.
# zh-CN: 有一台服务器缺少 `check`。
set -euo pipefail

sed -i -E '/ server controller2 .*:3306/s/ check//' /etc/haproxy/haproxy.cfg
