#!/bin/bash
# The account exists, and its database does not.
# zh-CN: 账户存在，但它的数据库不存在。
set -euo pipefail

mariadb -e 'drop database openstack'
