#!/bin/bash
# The restore takes the oldest backup.
# zh-CN: 恢复时使用最旧的备份。
set -euo pipefail

sed -i 's/| tail -n 1/| sort -r &/' /usr/local/sbin/site-restore
timeout 90 bash -c 'until curl -sf http://{{labHost}}:{{storePort}}/ | grep ^site-; do sleep 1; done'
