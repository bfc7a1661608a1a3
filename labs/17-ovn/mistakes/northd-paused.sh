#!/bin/bash
# Every ovn-northd was paused for an upgrade, and never resumed.
# zh-CN: 为了升级暂停了所有 ovn-northd，之后没有恢复。
set -euo pipefail

ovn-appctl -t ovn-northd pause
