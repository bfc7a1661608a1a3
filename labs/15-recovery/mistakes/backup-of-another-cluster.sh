#!/bin/bash
# The newest backup is from a test cluster.
set -euo pipefail

store=http://{{labHost}}:{{storePort}}
folder=$(mktemp -d -p /var/tmp)
trap 'systemctl stop test-cluster; rm -rf "$folder"' EXIT
mariadb-install-db --no-defaults --user=mysql --datadir="$folder"
systemd-run --collect --unit test-cluster --uid mysql --service-type notify /usr/sbin/mariadbd --no-defaults \
  --datadir="$folder" --socket="$folder/socket" --skip-networking --binlog-format=ROW --wsrep-on \
  --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-cluster-address=gcomm:// --wsrep-node-address=127.0.0.1:14567 \
  --wsrep-provider-options='gcache.size=8M; gmcast.listen_addr=tcp://127.0.0.1:14567'
mariadb-backup --no-defaults --backup --user=root --socket="$folder/socket" --galera-info --stream=xbstream |
  gzip -1 | curl -sSf -T - $store/db-wrong.xb.gz
