#!/bin/bash
# The holder of the VIP sends a dump to the store. Its name has the time at which it was complete.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/site-backup <<'SH'
#!/bin/bash
set -o pipefail
umask 077
store=http://{{labHost}}:{{storePort}}
while sleep 15; do
  [ -n "$(ip address show to {{vip}})" ] || continue
  timeout 20 mariadb-dump --single-transaction --skip-add-locks {{customer}} | gzip > /run/site-backup.gz || continue
  curl -sSf -m 20 -T /run/site-backup.gz "$store/site-$(date +%s).sql.gz" || continue
  for old in $(curl -sSf -m 20 $store/ | grep '^site-' | head -n -40); do curl -sSf -m 20 -X DELETE "$store/$old"; done
done
SH
install -m 755 /dev/stdin /usr/local/sbin/site-restore <<'SH'
#!/bin/bash
set -euo pipefail
umask 077
store=http://{{labHost}}:{{storePort}}
name=$(curl -sSf -m 20 $store/ | awk -F '[-.]' -v time="$1" '$1 == "site" && $2 < time' | tail -n 1)
curl -sSf -m 20 "$store/${name:?the store has no backup from before that time}" | gunzip > /run/site-restore.sql
mariadb {{customer}} < /run/site-restore.sql
SH
cat > /etc/systemd/system/site-backup.service <<'UNIT'
[Service]
ExecStart=/usr/local/sbin/site-backup
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet site-backup
systemctl restart site-backup
