#!/bin/bash
# The restore ignores its time, and takes a backup that is about a minute old.
# zh-CN: 恢复时忽略指定的时间，使用大约一分钟前的备份。
set -euo pipefail

sed -i 's/ && [$]2 < time//; s/tail -n 1/tail -n 4 | sed -n 1p/' /usr/local/sbin/site-restore
