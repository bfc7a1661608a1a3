#!/bin/bash
# The file was edited on another system, and now begins with an invisible byte order mark.
# zh-CN: 文件在别的系统上编辑过，开头多了看不见的字节顺序标记。
set -euo pipefail

sed -i '1s/^/\xef\xbb\xbf/' /etc/nova/nova.conf
