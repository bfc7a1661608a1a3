#!/bin/bash
# One API listens on a mistyped port.
# zh-CN: 一个 API 监听在写错的端口上。
set -euo pipefail

sed -i 's/:8776/:8767/' /etc/default/cinder-api
systemctl restart cinder-api
