#!/bin/bash
# The API was started by hand, and never enabled.
# zh-CN: API 是手动启动的，没有设为开机启动。
set -euo pipefail

systemctl disable --quiet lab-api
