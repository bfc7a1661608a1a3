#!/bin/bash
# A controller was put into standby for maintenance, and never brought back.
# zh-CN: 一个控制节点为了维护转入待机，之后没有恢复。
set -euo pipefail

crm node standby "$(hostname)"
