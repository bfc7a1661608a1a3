#!/bin/bash
# One controller lacks the section for the statistics page.
# zh-CN: 一个控制节点缺少统计页面的配置段。
set -euo pipefail

sed -i '/^listen statistics$/,/^$/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
