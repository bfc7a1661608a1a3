#!/bin/bash
# The script of the health check was edited on Windows, so the name of its interpreter ends in a carriage return.
# zh-CN: 健康检查脚本在 Windows 上编辑过，解释器的名称后面多了一个回车符。
set -euo pipefail

sed -i 's/$/\r/' /usr/local/bin/clustercheck
