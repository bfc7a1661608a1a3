#!/bin/bash
# The list of nodes lacks controller3.
# zh-CN: 节点列表中缺少 controller3。
set -euo pipefail

perl -0pi -e 's/ *node \{\s*name: controller3.*?\}\n//s' /etc/corosync/corosync.conf
