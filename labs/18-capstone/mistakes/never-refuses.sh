#!/bin/bash
# The maintenance script does not look at the cluster before it begins.
# zh-CN: 维护脚本在开始之前不检查集群的状态。
set -euo pipefail

sed -i '/^all_serve ||/d' /usr/local/sbin/site-patch
