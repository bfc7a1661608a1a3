#!/bin/bash
# An exporter does not run on one controller.
# zh-CN: 一个控制节点上有 exporter 没有运行。
set -euo pipefail

systemctl stop prometheus-mysqld-exporter
# Until the next scrape.
sleep 12
