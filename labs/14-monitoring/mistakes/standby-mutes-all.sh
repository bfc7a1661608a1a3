#!/bin/bash
# The inhibit rule suppresses every alert of a controller in standby.
# zh-CN: 控制节点待机时，抑制规则会压下它的所有告警。
set -euo pipefail

sed -i '/target_matchers/d' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
