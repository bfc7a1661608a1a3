#!/bin/bash
# The data directories of the two other nodes hold backups that belong to root, so a full copy fails.
# zh-CN: 另外两个节点的数据目录里放着属于 root 的备份，所以全量同步会失败。
set -euo pipefail

for node in controller1 controller3; do
  ssh -n $node 'install -d -o root -g root -m 700 /var/lib/mysql/backup'
done
systemctl stop mariadb
rm -f /var/lib/mysql/grastate.dat
since=$(date +%s)
systemctl start --no-block mariadb
timeout 100 bash -c "until journalctl -u mariadb --since @$since | grep -q 'State transfer to .* failed'; do sleep 1; done"
