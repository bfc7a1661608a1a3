#!/bin/bash
# `rule_files` names *.yml, but one file ends in .yaml.
# zh-CN: `rule_files` 写的是 *.yml，而有一个文件以 .yaml 结尾。
set -euo pipefail

mv /etc/prometheus/rules/quorum.{yml,yaml}
systemctl reload prometheus
