#!/bin/bash
# A key was copied with scp, so that key belongs to root.
# zh-CN: 一个密钥是用 scp 复制的，所以属于 root。
set -euo pipefail

chown root:root /etc/keystone/credential-keys/0
