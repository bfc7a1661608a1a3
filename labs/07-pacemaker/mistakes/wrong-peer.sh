#!/bin/bash
# The address of controller1 has a wrong digit, so this controller looks for controller1 where nobody is.
# zh-CN: controller1 的地址写错了一位，所以本节点找不到 controller1。
set -euo pipefail

timeout 60 systemctl stop pacemaker corosync
sed -i 's/ring0_addr: {{controller1}}$/ring0_addr: {{prefix}}.0.21/' /etc/corosync/corosync.conf
systemctl start corosync pacemaker
