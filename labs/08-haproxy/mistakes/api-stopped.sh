#!/bin/bash
# The API was never started.
# zh-CN: API 从未启动。
set -euo pipefail

systemctl stop lab-api
