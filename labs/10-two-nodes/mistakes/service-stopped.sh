#!/bin/bash
# The service was stopped through the cluster, which keeps it stopped.
# zh-CN: 服务是通过集群停止的，所以集群让它保持停止。
set -euo pipefail

crm --wait resource stop volume
