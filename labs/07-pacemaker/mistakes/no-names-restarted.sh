#!/bin/bash
# corosync.conf has two links, but its nodes have no names.
# zh-CN: corosync.conf 配置了两条链路，但节点没有名称。
set -euo pipefail

timeout 60 systemctl stop pacemaker corosync
sed -i '/^ *name: controller/d' /etc/corosync/corosync.conf
! timeout 60 systemctl start corosync
