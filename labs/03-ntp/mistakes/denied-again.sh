#!/bin/bash
# `deny all` was written as for a packet filter. In chrony, it takes back every `allow` before it.
# zh-CN: 照着包过滤规则的习惯写了 `deny all`。在 chrony 中，这会取消前面所有的 `allow`。
set -euo pipefail

echo 'deny all' >> /etc/chrony/chrony.conf
systemctl restart chrony
