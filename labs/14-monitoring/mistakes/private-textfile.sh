#!/bin/bash
# Only root can read the file with the metric.
# zh-CN: 只有 root 能读存放指标的文件。
set -euo pipefail

sed -i '1a umask 077' /usr/local/sbin/keys-metric
systemctl restart keys-metric
