#!/bin/bash
# A hardening guide has switched off chrony's NTP server.
# zh-CN: 按照一份安全加固指南，关闭了 chrony 的 NTP 服务端。
set -euo pipefail

echo 'port 0' >> /etc/chrony/chrony.conf
systemctl restart chrony
