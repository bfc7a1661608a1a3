#!/bin/bash
# Each controller sends a dump every 30 s, each at another moment.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/site-backup <<'SH'
#!/bin/bash
set -euo pipefail
store=http://{{labHost}}:{{storePort}}
dump=$(mktemp)
trap 'rm -f "$dump"' EXIT
mariadb -NBe "show status like 'wsrep_local_state_comment'" | grep -q Synced
mariadb-dump --single-transaction --skip-add-locks {{customer}} | gzip > "$dump"
curl -sSf -m 10 -T "$dump" "$store/dump-$(date +%s)-$HOSTNAME.sql.gz"
for old in $(curl -sSf -m 10 $store/ | grep '^dump-' | head -n -70); do curl -sS -m 5 -X DELETE "$store/$old"; done
SH
install -m 755 /dev/stdin /usr/local/sbin/site-restore <<'SH'
#!/bin/bash
set -euo pipefail
store=http://{{labHost}}:{{storePort}}
dump=$(mktemp)
trap 'rm -f "$dump"' EXIT
name=$(curl -sSf -m 15 $store/ | awk -F - -v time="$1" '$1 == "dump" && $2 < time' | tail -n 1)
curl -sSf -m 15 -o "$dump" "$store/${name:?the store has no backup from before that time}"
gzip --test "$dump"
zcat "$dump" | mariadb {{customer}}
SH
cat > /etc/systemd/system/site-backup.service <<'UNIT'
[Service]
Type=oneshot
TimeoutStartSec=30
ExecStart=/usr/local/sbin/site-backup
UNIT
cat > /etc/systemd/system/site-backup.timer <<UNIT
[Timer]
OnCalendar=*:*:$(((${HOSTNAME#controller} - 1) * 10))/30
AccuracySec=1s

[Install]
WantedBy=timers.target
UNIT
systemctl daemon-reload
systemctl enable --quiet --now site-backup.timer
