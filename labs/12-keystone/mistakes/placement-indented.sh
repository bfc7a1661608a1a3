#!/bin/bash
# In Placement's file, the first option of a section has blanks before it.
# zh-CN: 在 Placement 的文件中，某一段的第一个选项前面有空格。
set -euo pipefail

sed -i 's/^connection/  connection/' /etc/placement/placement.conf.d/lab.conf
