#!/bin/bash
# Corosync was stopped on controller3, but not disabled.
# zh-CN: controller3 上的 Corosync 已经停止，但仍然会开机启动。
set -euo pipefail

systemctl enable --quiet corosync
