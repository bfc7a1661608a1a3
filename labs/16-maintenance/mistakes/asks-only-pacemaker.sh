#!/bin/bash
# The script asks only Pacemaker, which does not know that a database is down.
# zh-CN: 脚本只询问 Pacemaker，而 Pacemaker 不知道有数据库已经停止。
set -euo pipefail

sed -i /test-controller/d /usr/local/sbin/roll
