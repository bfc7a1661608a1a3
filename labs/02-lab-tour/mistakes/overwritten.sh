#!/bin/bash
# The file of host names was written with > instead of >>. The new name is there, and the other names are gone.
# zh-CN: 写主机名文件时把 >> 写成了 >。新名称写进去了，其他名称却都丢了。
set -euo pipefail

echo '{{vip}} api' > /etc/hosts
