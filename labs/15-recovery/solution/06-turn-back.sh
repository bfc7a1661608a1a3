#!/bin/bash
# A database is dropped. It comes back from a scratch server that has replayed the log up to that statement.
set -euo pipefail

[ "$(hostname)" = controller2 ] || exit 0

if ! curl -sf http://{{labHost}}:{{storePort}}/dropped-database; then
  mariadb openstack -e 'create or replace table ledger (id int primary key);
    insert into ledger select seq from seq_1_to_100'
  systemctl start db-backup
  before=$((150 + RANDOM % 50)) all=$((210 + RANDOM % 40))
  mariadb openstack -e "insert into ledger select seq from seq_101_to_$before;
    flush local binary logs;
    replace into placement.traits (name) values ('CUSTOM_FAST_DISK');
    drop database placement;
    insert into ledger select seq from seq_$((before + 1))_to_$all"
  echo "$before $all" | curl -sSf -T - http://{{labHost}}:{{storePort}}/dropped-database
fi
if mariadb -NBe 'select name from placement.traits' | grep -x CUSTOM_FAST_DISK; then
  read -r _ all < <(curl -sSf http://{{labHost}}:{{storePort}}/dropped-database)
  mariadb -NBe "select $all - count(*) from openstack.ledger" | curl -sSf -T - http://{{labHost}}:{{storePort}}/lost-rows
  exit 0
fi

count() { mariadb -NBe 'select count(*) from openstack.ledger'; }
acknowledged=$(count)
systemctl stop db-backup.timer
fetch-backup
read -r _ start _ < /var/tmp/restore/mariadb_backup_binlog_info
read -r last stop _ < <(list-changes /var/lib/mysql | grep -E 'drop database')
mapfile -t logs < <(list-logs /var/lib/mysql "$last")
start-scratch
mariadb-binlog -j "$start" --stop-position="$stop" "${logs[@]}" |
  mariadb -S /var/tmp/restore/socket
mariadb-dump -S /var/tmp/restore/socket --skip-add-locks --databases placement \
  > /var/tmp/restore/placement.sql
systemctl stop scratch
on_all() { for name in controller{1,2,3}; do ssh -n "$name" "$1" || return; done; }
on_all 'systemctl stop placement-api'
mariadb < /var/tmp/restore/placement.sql
on_all 'systemctl start placement-api'
for name in controller1 controller2 controller3; do
  curl -sSf -m 60 --retry 60 --retry-delay 2 --retry-all-errors http://$name:8778/
done
echo $((acknowledged - $(count))) |
  curl -sSf -T - http://{{labHost}}:{{storePort}}/lost-rows
systemctl start db-backup db-backup.timer
