#!/bin/bash
# The configuration is right, but the packet filter drops chronyd's requests.
# zh-CN: 配置是对的，但包过滤规则丢弃了 chronyd 的请求。
set -euo pipefail

nft -f - <<'RULES'
table inet hardening
delete table inet hardening
table inet hardening {
  chain output {
    type filter hook output priority filter; policy accept;
    udp dport {{timePort}} drop
  }
}
RULES
systemctl restart chrony
