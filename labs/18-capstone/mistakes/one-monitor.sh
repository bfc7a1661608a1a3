#!/bin/bash
# Only controller3 watches.
# zh-CN: 只有 controller3 在做监控。
set -euo pipefail

systemctl stop site-watch
