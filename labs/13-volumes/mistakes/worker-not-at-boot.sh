#!/bin/bash
# The worker is still disabled, as it had to be under Pacemaker.
# zh-CN: 工作进程仍然没有设为开机启动；在 Pacemaker 管理它的时候，本来就应当如此。
set -euo pipefail

systemctl disable --quiet cinder-volume
