#!/bin/bash
# A packet filter allows port 4567, but not the port for full copies.
# zh-CN: 包过滤规则放行了 4567 端口，却没有放行全量同步使用的端口。
set -euo pipefail

nft add table inet site
nft add chain inet site input '{ type filter hook input priority 0; }'
nft add rule inet site input tcp dport 4444 drop
systemctl stop mariadb
rm -f /var/lib/mysql/grastate.dat
since=$(date +%s)
systemctl start --no-block mariadb
# The donor tries for two minutes.
timeout 240 bash -c "until journalctl -u mariadb --since @$since | grep -q 'State transfer to .* failed'; do sleep 1; done"
