#!/bin/bash
# Every second health check of one server fails.
# zh-CN: 一台服务器的健康检查每两次就失败一次。
set -euo pipefail

sed -i '/ server controller3 .*:3306/s/$/ inter 1s fall 1 rise 1/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
nft -f - <<'RULES'
table inet lossy {
  chain output {
    type filter hook output priority 0
    ip daddr {{controller3}} tcp dport 9200 tcp flags syn numgen inc mod 2 0 reject with tcp reset
  }
}
RULES
sleep 10
