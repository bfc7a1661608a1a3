#!/bin/bash
# The key is in its place, but no setting makes corosync use the key.
# zh-CN: 密钥已经放好，但没有任何配置让 corosync 使用密钥。
set -euo pipefail

timeout 60 systemctl stop pacemaker corosync
sed -i -E 's/(crypto_cipher|crypto_hash): .*/\1: none/' /etc/corosync/corosync.conf
systemctl start corosync pacemaker
