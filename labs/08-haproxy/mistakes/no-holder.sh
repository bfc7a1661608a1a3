#!/bin/bash
# The VIP was stopped for some work, and stayed so.
# zh-CN: VIP 因为某项工作被停止，之后没有再启动。
set -euo pipefail

crm resource stop vip
timeout 60 bash -c 'while crm_resource --locate --resource vip 2>/dev/null | grep -q "running on"; do sleep 0.5; done'
