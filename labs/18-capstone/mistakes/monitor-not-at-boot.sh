#!/bin/bash
# The monitor was only ever started by hand.
# zh-CN: 监控一直只是手动启动的。
set -euo pipefail

systemctl disable --quiet site-watch
