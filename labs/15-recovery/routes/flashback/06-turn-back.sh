#!/bin/bash
# The whole database goes back. One node restores the backup and replays the log; the others copy it.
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
on_all() { for name in controller{1,3,2}; do ssh -n "$name" "$1" || return; done; }
crm --wait resource stop cinder-volume
on_all 'systemctl stop keystone placement-api clustercheck'
sleep 5
on_all 'systemctl stop mariadb'
old=/var/lib/mysql.$(date +%s)
mv /var/lib/mysql "$old"
mariadb-backup --copy-back --target-dir=/var/tmp/restore --datadir=/var/lib/mysql
chown -R mysql:mysql /var/lib/mysql
galera_new_cluster
read -r last stop _ < <(list-changes "$old" | grep -E 'drop database')
mapfile -t logs < <(list-logs "$old" "$last")
mariadb-binlog -j "$start" --stop-position="$stop" "${logs[@]}" | mariadb
for name in controller1 controller3; do
  ssh -n $name 'rm /var/lib/mysql/grastate.dat && systemctl start mariadb'
done
for name in controller1 controller2 controller3; do
  echo flush_all | nc -N $name 11211
  ssh -n $name systemctl start clustercheck
  curl -sSf --retry 60 --retry-delay 1 --retry-connrefused http://$name:9200/
done
on_all 'systemctl start keystone placement-api'
crm resource start cinder-volume
echo $((acknowledged - $(count))) |
  curl -sSf -T - http://{{labHost}}:{{storePort}}/lost-rows
systemctl start db-backup db-backup.timer
timeout 240 bash -c 'until curl -sf --max-time 5 -o /dev/null http://{{vip}}:5000/v3; do sleep 1; done'
