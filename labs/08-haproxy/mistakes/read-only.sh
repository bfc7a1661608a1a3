#!/bin/bash
# Only root may write to the databases. Everything is up, but no client gets anything done.
# zh-CN: 只有 root 可以写入数据库：所有服务都在运行，客户端却什么也做不成。
set -euo pipefail

mariadb -e 'set global read_only = on'
