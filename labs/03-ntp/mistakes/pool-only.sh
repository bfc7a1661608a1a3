#!/bin/bash
# Debian's pool was never replaced, and its names cannot be resolved in the lab.
# zh-CN: Debian 自带的 pool 没有替换，而其中的名称在实验环境里无法解析。
set -euo pipefail

sed -i 's/^server {{labHost}} .*/pool 2.debian.pool.ntp.org iburst/' /etc/chrony/chrony.conf
systemctl restart chrony
