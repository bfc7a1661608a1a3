#!/bin/bash
# The last line of the file has no newline, so chronyd skips that line without a warning.
# zh-CN: 文件的最后一行缺少换行符，chronyd 会跳过这一行，而且没有警告。
set -euo pipefail

sed -i '/^server {{labHost}} /d' /etc/chrony/chrony.conf
printf %s 'server {{labHost}} port {{timePort}} iburst minpoll 2 maxpoll 4' > /etc/chrony/sources.d/lab.sources
systemctl restart chrony
