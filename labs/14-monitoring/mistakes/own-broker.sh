#!/bin/bash
# Each monitor asks only the broker of its own controller.
set -euo pipefail

sed -i "s/disk_space_watermark/&{node=\"$(hostname)\"}/" /etc/prometheus/rules/queues.yml
systemctl reload prometheus
