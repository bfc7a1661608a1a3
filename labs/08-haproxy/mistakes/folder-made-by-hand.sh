#!/bin/bash
# A second socket lies in a folder under /run that was made by hand. After a boot, the folder is gone and HAProxy cannot start.
# zh-CN: 第二个套接字位于 /run 下一个手动创建的目录里。重启之后目录消失，HAProxy 就无法启动。
set -euo pipefail

mkdir -p /run/metrics
sed -i '/^ *stats socket /a\    stats socket /run/metrics/haproxy.sock mode 660 level user' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
timeout 15 bash -c 'until [ -S /run/metrics/haproxy.sock ]; do sleep 0.3; done'
