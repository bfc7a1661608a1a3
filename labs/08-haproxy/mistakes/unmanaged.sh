#!/bin/bash
# Somebody told Pacemaker to stop managing for some work, and never took that back. So nothing moves the VIP any more.
# zh-CN: 为了某项工作让 Pacemaker 暂停管理，之后没有恢复，所以 VIP 不再漂移。
set -euo pipefail

crm resource unmanage vip
