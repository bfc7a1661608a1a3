#!/bin/bash
# Keystone was only ever started by hand.
# zh-CN: Keystone 一直只是手动启动的。
set -euo pipefail

systemctl disable --quiet keystone
