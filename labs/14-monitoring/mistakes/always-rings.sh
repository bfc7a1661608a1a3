#!/bin/bash
# A comparison with bool gives 0 or 1, and any result fires.
# zh-CN: 带 bool 的比较得到 0 或 1，而任何结果都会触发告警。
set -euo pipefail

sed -i 's/!= max/!= bool max/' /etc/prometheus/rules/keys.yml
systemctl reload prometheus
