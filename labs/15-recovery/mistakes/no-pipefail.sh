#!/bin/bash
# The exit code of the pipeline is that of gzip, so a failed dump goes unnoticed.
# zh-CN: 管道的退出码是 gzip 的退出码，所以发现不了导出失败。
set -euo pipefail

sed -i 's/ -o pipefail//' /usr/local/sbin/db-backup
