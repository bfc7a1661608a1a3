#!/bin/bash
# The lab host was added as a source, but Debian's pool was not removed.
# zh-CN: 添加了实验主机作为时间源，却没有删除 Debian 自带的 pool。
set -euo pipefail

echo 'pool 2.debian.pool.ntp.org iburst' >> /etc/chrony/chrony.conf
systemctl restart chrony
