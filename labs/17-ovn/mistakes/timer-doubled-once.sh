#!/bin/bash
# The timer of the southbound database was doubled once, and no further.
# zh-CN: 南向数据库的选举定时器只翻倍了一次，没有继续增加。
set -euo pipefail

ask='ovn-appctl -t /run/ovn/ovnsb_db.ctl'
timeout 60 bash -c "until $ask cluster/status OVN_Southbound | grep -qx 'Election timer: 2000'; do
  $ask cluster/change-election-timer OVN_Southbound 2000 || sleep 1
done"
