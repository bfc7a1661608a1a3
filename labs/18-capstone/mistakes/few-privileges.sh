#!/bin/bash
# The account has only the rights that a simple program needs.
# zh-CN: 账户只有简单程序所需的那几项权限。
set -euo pipefail

mariadb -e "revoke all on {{customer}}.* from {{customer}}@'%';
  grant select, insert, update, delete, create, drop on {{customer}}.* to {{customer}}@'%'"
