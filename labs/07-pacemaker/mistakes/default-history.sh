#!/bin/bash
# The cluster properties that the guide recommends were not set.
# zh-CN: 没有设置指南建议的集群属性。
set -euo pipefail

for name in pe-warn-series-max pe-input-series-max pe-error-series-max cluster-recheck-interval; do
  crm_attribute --type crm_config --name "$name" --delete --quiet
done
