#!/bin/bash
# Keystone was started by hand, and not enabled.
# zh-CN: Keystone 是手动启动的，没有设为开机启动。
set -euo pipefail

systemctl disable --quiet keystone
