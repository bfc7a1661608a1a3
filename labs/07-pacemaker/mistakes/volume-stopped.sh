#!/bin/bash
# The volume service was stopped for a repair, and never started again.
# zh-CN: 卷服务为了维修被停止，之后没有再启动。
set -euo pipefail

crm resource stop volume
timeout 60 bash -c 'until crm_resource --locate --resource volume 2>&1 | grep -q "NOT running"; do sleep 1; done'
