#!/bin/bash
# In Cinder's file, the first option of a section has blanks before it.
# zh-CN: 在 Cinder 的文件中，某一段的第一个选项前面有空格。
set -euo pipefail

sed -i 's/^connection/  connection/' /etc/cinder/cinder.conf.d/lab.conf
