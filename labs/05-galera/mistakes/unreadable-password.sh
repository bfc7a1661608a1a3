#!/bin/bash
# Only root may read the file with the health check's password, but the health check runs as the user clustercheck.
# zh-CN: 健康检查的密码放在只有 root 能读的文件里，而运行检查的用户 clustercheck 读不到它。
set -euo pipefail

chmod 600 /etc/clustercheck.cnf
chown root:root /etc/clustercheck.cnf
