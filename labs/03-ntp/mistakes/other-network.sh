#!/bin/bash
# chronyd serves the cluster network instead of the management network.
# zh-CN: chronyd 放行的是集群网络，而不是管理网络。
set -euo pipefail

sed -i 's|^allow.*|allow {{prefix}}.1.0/24|' /etc/chrony/chrony.conf
systemctl restart chrony
