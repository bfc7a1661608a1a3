#!/bin/bash
# The restore takes the newest backup, whatever time it is given.
# zh-CN: 无论指定什么时间，恢复时都使用最新的备份。
set -euo pipefail

sed -i 's/ && [$]2 < time//' /usr/local/sbin/site-restore
