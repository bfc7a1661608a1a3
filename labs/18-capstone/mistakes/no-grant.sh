#!/bin/bash
# The account exists, but may not use its database.
# zh-CN: 账户存在，但无权使用自己的数据库。
set -euo pipefail

mariadb -e "revoke all on {{customer}}.* from {{customer}}@'%'"
