#!/bin/bash
# OVN runs, but would not start at the next boot.
# zh-CN: OVN 正在运行，但下次开机时不会启动。
set -euo pipefail

systemctl disable --quiet ovn-central
