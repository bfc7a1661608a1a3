#!/bin/bash
# The cluster has another name in all three files, but corosync was not restarted.
# zh-CN: 三个文件中的集群名称都改了，却没有重启 corosync。
set -euo pipefail

sed -i 's/cluster_name: .*/&-new/' /etc/corosync/corosync.conf
