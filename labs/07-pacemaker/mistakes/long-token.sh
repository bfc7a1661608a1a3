#!/bin/bash
# The token time-out is a minute.
# zh-CN: token 的超时时间长达一分钟。
set -euo pipefail

sed -i 's/token: 3000/token: 60000/' /etc/corosync/corosync.conf
sleep 2
[ "$(hostname)" != controller1 ] || corosync-cfgtool -R
