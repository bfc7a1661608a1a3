#!/bin/bash
# The account may log in, and may not write to its database.
# zh-CN: 账户可以登录，却不能写入自己的数据库。
set -euo pipefail

mariadb -e "revoke insert on openstack.* from openstack@'%'"
