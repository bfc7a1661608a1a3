#!/bin/bash
# An option was added, but Placement was not restarted.
# zh-CN: 添加了一个选项，却没有重启 Placement。
set -euo pipefail

printf '[placement]\nrandomize_allocation_candidates = true\n' >> /etc/placement/placement.conf.d/lab.conf
