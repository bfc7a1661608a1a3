#!/bin/bash
# The entry of a node was copied, and its number was not changed.
# zh-CN: 复制了一个节点的条目，却没有修改它的编号。
set -euo pipefail

timeout 60 systemctl stop pacemaker corosync
sed -i 's/nodeid: 2/nodeid: 1/' /etc/corosync/corosync.conf
! timeout 60 systemctl start corosync
