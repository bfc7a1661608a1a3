#!/bin/bash
# The line `allow` is in a file whose name does not end in .conf.
# zh-CN: `allow` 这一行所在的文件不以 .conf 结尾。
set -euo pipefail

grep '^allow' /etc/chrony/chrony.conf > /etc/chrony/conf.d/allow.txt
sed -i '/^allow/d' /etc/chrony/chrony.conf
systemctl restart chrony
