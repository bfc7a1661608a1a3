#!/bin/bash
# The last closing brace of corosync.conf is missing.
# zh-CN: corosync.conf 缺少最后一个右花括号。
set -euo pipefail

sed -i '$d' /etc/corosync/corosync.conf
