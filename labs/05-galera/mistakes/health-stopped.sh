#!/bin/bash
# The health check is stopped, and does not start at the next boot either.
# zh-CN: 健康检查已停止，下次开机也不会启动。
set -euo pipefail

systemctl disable --quiet --now clustercheck
