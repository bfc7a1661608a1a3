#!/bin/bash
# A rule was changed, but Prometheus was not reloaded.
# zh-CN: 修改了一条规则，但 Prometheus 没有重新加载。
set -euo pipefail

sed -i 's/for: 15s/for: 10s/' /etc/prometheus/rules/quorum.yml
