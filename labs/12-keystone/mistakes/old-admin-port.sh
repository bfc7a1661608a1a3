#!/bin/bash
# auth_url has the port 35357 of old guides.
# zh-CN: auth_url 用了旧指南里的 35357 端口。
set -euo pipefail

sed -i '/^auth_url/s/:5000/:35357/' /etc/placement/placement.conf.d/lab.conf
