#!/bin/bash
# Only the public endpoint was moved to the VIP.
# zh-CN: 只有 public 端点改到了 VIP。
set -euo pipefail

mariadb -e "update keystone.endpoint set url = 'http://controller1:5000/v3' where interface = 'admin'"
