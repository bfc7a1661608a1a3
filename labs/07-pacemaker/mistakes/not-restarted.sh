#!/bin/bash
# All three files have the change, but no corosync has read its file since.
# zh-CN: 三个文件都改好了，但没有一个 corosync 重新读取过配置。
set -euo pipefail

sed -i 's/token: 3000/token: 5000/' /etc/corosync/corosync.conf
