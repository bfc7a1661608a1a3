#!/bin/bash
# Only root may read the file with the source.
# zh-CN: 写有时间源的文件只有 root 能读。
set -euo pipefail

grep '^server {{labHost}} ' /etc/chrony/chrony.conf | install -m 600 /dev/stdin /etc/chrony/sources.d/lab.sources
sed -i '/^server {{labHost}} /d' /etc/chrony/chrony.conf
systemctl restart chrony
