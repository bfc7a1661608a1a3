#!/bin/bash
# The line `allow` was added, but chronyd was not restarted.
# zh-CN: 添加了 `allow` 这一行，却没有重启 chronyd。
set -euo pipefail

sed -i '/^allow/d' /etc/chrony/chrony.conf
systemctl restart chrony
sleep 2
echo 'allow {{prefix}}.0.0/24' >> /etc/chrony/chrony.conf
