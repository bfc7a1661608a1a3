#!/bin/bash
# The keys are rotated on one controller only.
# zh-CN: 密钥只在一个控制节点上轮换。
set -euo pipefail

sed -i '/^copy$/d' /usr/local/sbin/site-rotate
