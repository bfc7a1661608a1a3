#!/bin/bash
# This controller knows the time source, but neither of the other controllers.
# zh-CN: 本节点只配置了时间源，没有配置另外两个控制节点。
set -euo pipefail

sed -i '/^server controller/d' /etc/chrony/chrony.conf
systemctl restart chrony
