#!/bin/bash
# The file is right, but the running chronyd has never read the file.
# zh-CN: 文件是对的，但正在运行的 chronyd 还没有读取过该文件。
set -euo pipefail

sed -i 's/^server {{labHost}} .*/server {{labHost}} iburst minpoll 2 maxpoll 4/' /etc/chrony/chrony.conf
systemctl restart chrony
sed -i 's/^server {{labHost}} .*/server {{labHost}} port {{timePort}} iburst minpoll 2 maxpoll 4 prefer/' /etc/chrony/chrony.conf
