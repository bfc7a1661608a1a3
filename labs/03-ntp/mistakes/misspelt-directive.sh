#!/bin/bash
# The configuration has one word that chronyd does not know, so chronyd does not start.
# zh-CN: 配置中有一个 chronyd 不认识的词，所以 chronyd 无法启动。
set -euo pipefail

sed -i 's/^server {{labHost}} /sever {{labHost}} /' /etc/chrony/chrony.conf
systemctl restart chrony || true
