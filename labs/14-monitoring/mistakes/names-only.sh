#!/bin/bash
# The metric is a hash of the names of the keys.
# zh-CN: 指标只是密钥文件名的哈希值。
set -euo pipefail

sed -i 's,(sha256sum /etc,(ls /etc,' /usr/local/sbin/keys-metric
systemctl restart keys-metric
# Until all three were scraped.
sleep 15
