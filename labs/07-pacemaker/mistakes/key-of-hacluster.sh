#!/bin/bash
# Corosync's key belongs to Pacemaker's user.
# zh-CN: Corosync 的密钥属于 Pacemaker 的用户。
set -euo pipefail

chown hacluster /etc/corosync/authkey
