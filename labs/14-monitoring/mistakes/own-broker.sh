#!/bin/bash
# Each monitor asks only the broker of its own controller.
# zh-CN: 每个监控实例只询问本控制节点的 broker。
set -euo pipefail

sed -i "s/disk_space_watermark/&{node=\"$(hostname)\"}/" /etc/prometheus/rules/queues.yml
systemctl reload prometheus
