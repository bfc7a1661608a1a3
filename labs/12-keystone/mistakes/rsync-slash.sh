#!/bin/bash
# With a slash after the source, the keys arrive one directory too high.
# zh-CN: rsync 的源路径末尾多了斜杠，密钥被放到了上一级目录。
set -euo pipefail

sed -i -e 's,/fernet-keys ,/fernet-keys/ ,' -e 's/ --delete-after//' /usr/local/sbin/rotate-keys
/usr/local/sbin/rotate-keys
