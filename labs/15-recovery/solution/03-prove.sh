#!/bin/bash
# Two scripts that turn the newest backup into a server beside the cluster.
set -euo pipefail

[ "$(hostname)" = controller2 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/fetch-backup <<'SH'
#!/bin/bash
set -eu -o pipefail
store=http://{{labHost}}:{{storePort}}
name=${1:-$(curl -sSf $store/ | grep '^db-' | tail -n 1)}
systemctl stop scratch 2>/dev/null || true
rm -rf /var/tmp/restore
mkdir -m 700 /var/tmp/restore
curl -sSf "$store/$name" | zcat | mbstream -x -C /var/tmp/restore
mariadb-backup --prepare --target-dir=/var/tmp/restore
chown -R mysql:mysql /var/tmp/restore
SH
install -m 755 /dev/stdin /usr/local/sbin/start-scratch <<'SH'
#!/bin/sh
systemd-run --collect --unit scratch --uid mysql --service-type notify \
  /usr/sbin/mariadbd --no-defaults --skip-networking \
  --datadir=/var/tmp/restore --socket=/var/tmp/restore/socket
SH
