#!/bin/bash
# A template counted the nodes from zero.
# zh-CN: 模板从零开始给节点编号。
set -euo pipefail

timeout 60 systemctl stop pacemaker corosync
sed -i 's/nodeid: 2/nodeid: 0/' /etc/corosync/corosync.conf
! timeout 60 systemctl start corosync
