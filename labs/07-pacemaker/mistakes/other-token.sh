#!/bin/bash
# Somebody tried a longer token time-out on one controller.
# zh-CN: 有人在一个控制节点上试过更长的令牌超时。
set -euo pipefail

timeout 60 systemctl stop pacemaker corosync
sed -i 's/token: 3000/token: 10000/' /etc/corosync/corosync.conf
systemctl start corosync pacemaker
