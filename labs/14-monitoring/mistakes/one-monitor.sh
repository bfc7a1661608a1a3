#!/bin/bash
# Only controller1 monitors.
# zh-CN: 只有 controller1 在做监控。
set -euo pipefail

ssh -n controller1 "sed -i '/targets: ..controller2:9090/d' /etc/prometheus/prometheus.yml && systemctl reload prometheus"
systemctl disable --now prometheus prometheus-alertmanager
# Until the last heartbeat is that of controller1.
sleep 20
