#!/bin/bash
# The policy without quorum is `ignore`. That recipe is for clusters of two, and is wrong there as well.
# zh-CN: 票数不足时的策略是 `ignore`。这是流传于双节点集群的做法，即使在那里也是错的。
set -euo pipefail

crm configure property no-quorum-policy=ignore
