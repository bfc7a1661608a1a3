#!/bin/bash
# A misspelt line was added while chronyd runs, so the next start will fail.
# zh-CN: chronyd 运行期间加入了一行拼写错误的配置，下次启动会失败。
set -euo pipefail

echo 'alow {{prefix}}.1.0/24' >> /etc/chrony/chrony.conf
