#!/bin/bash
# Placement's option `connection` is in [database], as in Keystone's file.
# zh-CN: Placement 的 `connection` 选项像 Keystone 的文件那样写在了 [database] 段中。
set -euo pipefail

sed -i 's/^\[placement_database\]/[database]/' /etc/placement/placement.conf.d/lab.conf
