#!/bin/bash
# The database is back, but it has no health check by which HAProxy could find that out.
# zh-CN: 数据库已经恢复，但没有健康检查，HAProxy 无从得知。
set -euo pipefail

systemctl stop clustercheck
