#!/bin/bash
# The keys are copied, and those that were retired are never deleted.
# zh-CN: 密钥会被复制，但已经淘汰的密钥从不删除。
set -euo pipefail

sed -i 's/ --delete-after//' /usr/local/sbin/rotate-keys
