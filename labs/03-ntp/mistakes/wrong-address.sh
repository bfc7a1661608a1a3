#!/bin/bash
# The address of the time source has a wrong digit. That goes unnoticed, because the other controllers supply the time.
# zh-CN: 时间源的地址写错了一位。其他控制节点仍能提供时间，所以不容易发现。
set -euo pipefail

sed -i 's/^server {{labHost}} .*/server {{prefix}}.0.99 port {{timePort}} iburst minpoll 2 maxpoll 4/' /etc/chrony/chrony.conf
systemctl restart chrony
