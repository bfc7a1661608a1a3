#!/bin/bash
# A second socket lies in a folder under /run that was made by hand. After a boot, the folder is gone and HAProxy cannot start.
set -euo pipefail

mkdir -p /run/metrics
sed -i '/^ *stats socket /a\    stats socket /run/metrics/haproxy.sock mode 660 level user' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
timeout 15 bash -c 'until [ -S /run/metrics/haproxy.sock ]; do sleep 0.3; done'
