#!/bin/bash
# The rule relies on the exporter's count of faulty rings, which stays 0 with the transport knet.
# zh-CN: 告警规则依赖 exporter 统计的故障环数，而使用 knet 传输时这个数始终是 0。
set -euo pipefail

sed -i 's/corosync_links_down/ha_cluster_corosync_ring_errors/' /etc/prometheus/rules/reserve.yml
systemctl reload prometheus
