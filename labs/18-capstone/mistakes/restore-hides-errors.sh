#!/bin/bash
# The restore script reports success although there is no backup.
# zh-CN: 没有备份时，恢复脚本也报告成功。
set -euo pipefail

sed -i '/^set -e/d; s/:?[^}]*//' /usr/local/sbin/site-restore
