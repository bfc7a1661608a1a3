#!/bin/bash
# The offset of the source is given in seconds, but milliseconds were meant.
# zh-CN: 时间源的偏移量本该按毫秒填写，实际却按秒生效。
set -euo pipefail

sed -i '/^server {{labHost}} /s/ prefer$/ offset 5/' /etc/chrony/chrony.conf
systemctl restart chrony
timeout 60 bash -c "until chronyc -n -c sources | grep -q '^^,x,'; do sleep 0.5; done"
