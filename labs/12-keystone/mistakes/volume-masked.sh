#!/bin/bash
# Where cinder-volume does not run, its unit is masked instead of disabled.
# zh-CN: 在不运行 cinder-volume 的节点上，其单元被 mask 了，而不是 disable。
set -euo pipefail

systemctl is-active --quiet cinder-volume || systemctl mask cinder-volume
