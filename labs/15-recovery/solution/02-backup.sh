#!/bin/bash
# A backup from a node that is not the writer. Only a complete one reaches the store.
set -euo pipefail

[ "$(hostname)" = controller2 ] || exit 0

apt-get install -y -qq mariadb-backup
install -m 755 /dev/stdin /usr/local/sbin/db-backup <<'SH'
#!/bin/bash
set -eu -o pipefail
store=http://{{labHost}}:{{storePort}}
file=$(mktemp -p /var/tmp)
trap 'rm -f "$file"; mariadb -e "set global wsrep_desync = OFF"' EXIT
mariadb -e 'set global wsrep_desync = ON'
mariadb-backup --backup --user=root --galera-info --stream=xbstream |
  gzip -1 > "$file"
curl -sS --fail-with-body -T "$file" "$store/db-$(date -u +%F-%H%M%S).xb.gz"
for old in $(curl -sSf $store/ | grep '^db-' | head -n -10); do
  curl -sSf -X DELETE "$store/$old"
done
SH
cat > /etc/systemd/system/db-backup.service <<'UNIT'
[Unit]
After=mariadb.service

[Service]
Type=oneshot
ExecStart=/usr/local/sbin/db-backup
UNIT
cat > /etc/systemd/system/db-backup.timer <<'UNIT'
[Timer]
OnCalendar=00/{{backupHours}}:00
Persistent=true

[Install]
WantedBy=timers.target
UNIT
systemctl daemon-reload
systemctl enable --now db-backup.timer
# A newer backup would hide the one from before an accident.
curl -sSf http://{{labHost}}:{{storePort}}/ | grep '^db-' || systemctl start db-backup
