#!/bin/bash
# The scheduler was started, but not enabled.
# zh-CN: 调度器已经启动，但没有设为开机启动。
set -euo pipefail

systemctl disable --quiet cinder-scheduler
