#!/bin/bash
# The defect `unreadable-keys` is repaired only on the holder of the VIP.
# zh-CN: 缺陷 `unreadable-keys` 只在虚拟 IP 的持有者上修复了。
set -euo pipefail

[ -z "$(ip address show to {{vip}})" ] || exit 0
chown root:root /etc/keystone/fernet-keys/*
