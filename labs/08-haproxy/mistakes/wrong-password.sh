#!/bin/bash
# The health check has the password of another account, so MariaDB refuses its login.
# zh-CN: 健康检查用了另一个账户的密码，所以 MariaDB 拒绝它登录。
set -euo pipefail

sed -i 's/^password.*/password = {{dbPassword}}/' /etc/clustercheck.cnf
