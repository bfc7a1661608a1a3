#!/bin/bash
# The password for the database is mistyped.
# zh-CN: 数据库的密码输错了。
set -euo pipefail

sed -i 's/:{{dbPassword}}@/:mistyped@/' /etc/keystone/keystone.conf.d/database.conf
systemctl restart keystone
