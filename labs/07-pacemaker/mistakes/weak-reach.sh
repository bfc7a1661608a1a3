#!/bin/bash
# Without a multiplier, each host that answers is worth 1 point, and the stickiness is worth 100.
# zh-CN: 没有设置倍数时，每个有应答的主机只值 1 分，而粘性值 100 分。
set -euo pipefail

crm_resource --resource reach --delete-parameter multiplier
timeout 60 bash -c 'until [ "$(crm_mon -1A | grep -c "pingd .*: 1 *$")" = 3 ]; do sleep 1; done'
