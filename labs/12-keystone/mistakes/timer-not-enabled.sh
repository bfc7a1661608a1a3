#!/bin/bash
# The timer was started, but not enabled.
# zh-CN: 定时器已经启动，但没有设为开机启动。
set -euo pipefail

systemctl disable --quiet rotate-keys.timer
