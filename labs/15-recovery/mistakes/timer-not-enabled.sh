#!/bin/bash
# The timer runs until the next boot.
# zh-CN: 定时器只运行到下次重启为止。
set -euo pipefail

systemctl disable db-backup.timer
