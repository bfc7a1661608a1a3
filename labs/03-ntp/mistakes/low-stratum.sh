#!/bin/bash
# The controller's own clock has a stratum as low as that of real sources.
# zh-CN: 本节点自己的时钟层级太低，和真正的时间源一样。
set -euo pipefail

sed -i 's/^local .*/local stratum 7 orphan/' /etc/chrony/chrony.conf
systemctl restart chrony
