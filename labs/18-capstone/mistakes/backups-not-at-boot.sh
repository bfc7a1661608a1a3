#!/bin/bash
# The backups were only ever started by hand.
# zh-CN: 备份一直只是手动启动的。
set -euo pipefail

systemctl disable --quiet site-backup
