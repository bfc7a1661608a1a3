#!/bin/bash
# A project is deleted. Its rows come back from a scratch server that has replayed the log up to that moment.
set -euo pipefail

[ "$(hostname)" = controller2 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/list-logs <<'SH'
#!/bin/bash
# Usage: list-logs FOLDER [LAST]. Prints the log files from the fetched backup on.
read -r first _ < /var/tmp/restore/mariadb_backup_binlog_info
[ -e "$1/$first" ] || { echo "list-logs: $1 has no $first" >&2; exit 1; }
awk -F / -v folder="$1" -v first="$first" -v last="$2" '
  $NF == first { found = 1 }
  found { print folder "/" $NF }
  $NF == last { exit }' "$1/binlog.index"
SH
install -m 755 /dev/stdin /usr/local/sbin/list-changes <<'SH'
#!/bin/bash
# Usage: list-changes FOLDER. Prints each change after the fetched backup, with
# the file and the position at which its transaction begins.
read -r _ start _ < /var/tmp/restore/mariadb_backup_binlog_info
for file in $(list-logs "$1"); do
  mariadb-binlog -v ${start:+-j "$start"} "$file" | awk -v file="${file##*/}" '
    /^# at / { at = $3 }
    /\tGTID [0-9]/ { begin = at }
    /^### (INSERT|UPDATE|DELETE)|^(drop|DROP) / { print file, begin, $0 }' | uniq
  start=
done
SH
if ! id=$(curl -sf http://{{labHost}}:{{storePort}}/deleted-project); then
  timeout 120 bash -c 'until curl -sf --max-time 5 -o /dev/null http://{{vip}}:5000/v3; do sleep 1; done'
  systemctl start db-backup
  mariadb -e 'flush local binary logs'
  # shellcheck source=/dev/null
  . /root/openrc
  id=$(openstack project create --or-show accounting -f value -c id)
  openstack user create --or-show --password {{servicePassword}} billing
  openstack role add --project accounting --user billing member
  openstack project delete accounting
  openstack project create --or-show marketing
  echo "$id" | curl -sSf -T - http://{{labHost}}:{{storePort}}/deleted-project
fi
[ -z "$(mariadb -NBe "select 1 from keystone.assignment where target_id = '$id'")" ] || exit 0

mariadb -e "delete from keystone.project where name = 'accounting'"
systemctl stop db-backup.timer
fetch-backup
read -r _ start _ < /var/tmp/restore/mariadb_backup_binlog_info
read -r last stop _ < <(list-changes /var/lib/mysql | grep -E 'DELETE.*(project|assignment)')
mapfile -t logs < <(list-logs /var/lib/mysql "$last")
start-scratch
mariadb-binlog -j "$start" --stop-position="$stop" "${logs[@]}" |
  mariadb -S /var/tmp/restore/socket
id=$(curl -sSf http://{{labHost}}:{{storePort}}/deleted-project)
rows() {
  mariadb-dump -S /var/tmp/restore/socket --compact --no-create-info \
    --insert-ignore keystone "$1" --where "$2 = '$id'"
}
{ rows project id; rows assignment target_id; } | mariadb keystone
systemctl stop scratch
systemctl start db-backup.timer
for name in controller1 controller2 controller3; do
  echo flush_all | nc -N $name 11211
done
