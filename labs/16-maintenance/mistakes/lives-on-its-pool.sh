#!/bin/bash
# The server refuses the account, but connections that are open keep working.
# zh-CN: 服务器已经拒绝这个账户，但已经建立的连接仍然可用。
set -euo pipefail

mariadb -e "alter user keystone2@'%' account lock"
