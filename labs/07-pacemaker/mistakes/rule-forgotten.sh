#!/bin/bash
# Every controller pings, but no rule uses the result.
# zh-CN: 每个控制节点都在 ping，但没有任何规则使用探测结果。
set -euo pipefail

crm --force configure delete vip-where-reachable
