#!/bin/bash
# Pacemaker is enabled, but Corosync is not.
# zh-CN: 只有 Pacemaker 设为开机启动，Corosync 没有。
set -euo pipefail

systemctl disable --quiet corosync
