#!/bin/bash
# The inhibit rule was added on the first monitor only.
# zh-CN: 抑制规则只加在了第一个监控实例上。
set -euo pipefail

sed -i '/^inhibit_rules:/,$d' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
