#!/bin/bash
# HAProxy checks once a minute, so it notices a dead database only after two minutes.
# zh-CN: HAProxy 每分钟才检查一次，所以两分钟后才发现数据库已经失效。
set -euo pipefail

sed -i 's/inter 2s fastinter 1s/inter 60s/' /etc/haproxy/haproxy.cfg
systemctl restart haproxy
timeout 60 bash -c 'until ss -Hltn "src {{vip}} and sport = :3306" | grep -q .; do sleep 0.5; done'
