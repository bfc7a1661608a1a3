#!/bin/bash
# The health check was started by hand, and never enabled.
# zh-CN: 健康检查是手动启动的，没有设为开机启动。
set -euo pipefail

systemctl disable --quiet clustercheck
