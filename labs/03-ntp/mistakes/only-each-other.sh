#!/bin/bash
# The controllers ask only each other, so one controller leads with its own clock.
# zh-CN: 控制节点只互相查询时间，所以大家跟随的是其中一个节点自己的时钟。
set -euo pipefail

sed -i '/^server {{labHost}} /d' /etc/chrony/chrony.conf
systemctl restart chrony
sleep 25
