#!/bin/bash
# The account is valid only from the management network.
# zh-CN: 账户只能从管理网络登录。
set -euo pipefail

mariadb -e "rename user {{customer}}@'%' to {{customer}}@'{{prefix}}.0.%'"
