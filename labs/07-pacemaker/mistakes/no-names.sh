#!/bin/bash
# The list of nodes has no names, as for a single network. corosync keeps running, but will not start with this list again.
# zh-CN: 节点列表像只有一个网络时那样没有写名称。corosync 还在运行，但下次启动会失败。
set -euo pipefail

sed -i '/^ *name: controller/d' /etc/corosync/corosync.conf
