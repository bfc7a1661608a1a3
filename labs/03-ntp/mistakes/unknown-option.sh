#!/bin/bash
# A source has an option that chrony does not know, in a file in which chronyd skips such lines.
# zh-CN: 某个时间源带有 chrony 不认识的选项，而 chronyd 会跳过该文件中这样的行。
set -euo pipefail

sed -i '/^server {{labHost}} /d' /etc/chrony/chrony.conf
echo 'server {{labHost}} port {{timePort}} iburst minpoll 2 maxpoll 4 preferred' > /etc/chrony/sources.d/lab.sources
systemctl restart chrony
