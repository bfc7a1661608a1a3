#!/bin/bash
# The line is right, but the name of its file is wrong: chrony reads only *.sources.
# zh-CN: 这一行没写错，错的是文件名：chrony 只读取 *.sources。
set -euo pipefail

sed -i '/^server {{labHost}} /d' /etc/chrony/chrony.conf
echo 'server {{labHost}} port {{timePort}} iburst minpoll 2 maxpoll 4' > /etc/chrony/sources.d/lab.source
systemctl restart chrony
