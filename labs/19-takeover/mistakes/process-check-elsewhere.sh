#!/bin/bash
# The defect `process-check` is repaired only on the writer.
# zh-CN: 缺陷 `process-check` 只在写节点上修复了。
set -euo pipefail

sed -i 's/^timeout .*/pgrep -x mariadbd >\/dev\/null/' /usr/local/sbin/is-synced
