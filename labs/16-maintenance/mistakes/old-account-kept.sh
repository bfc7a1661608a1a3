#!/bin/bash
# The old password still works.
# zh-CN: 旧密码仍然有效。
set -euo pipefail

mariadb -e "create user keystone@'%' identified by '{{dbPassword}}'"
