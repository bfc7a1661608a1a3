#!/bin/bash
# HAProxy checks once a minute, and sends a refused request to no other server. So a third of the requests fail.
# zh-CN: HAProxy 每分钟才检查一次，也不把被拒绝的请求转给别的服务器，所以三分之一的请求失败。
set -euo pipefail

sed -i -E -e '/option redispatch/d' -e '/^listen api$/,$ s/inter 2s fastinter 1s/inter 60s/' /etc/haproxy/haproxy.cfg
systemctl restart haproxy
timeout 60 bash -c 'until ss -Hltn "src {{vip}} and sport = :8774" | grep -q .; do sleep 0.5; done'
