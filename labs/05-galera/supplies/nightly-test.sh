#!/bin/bash
# Tests the database as its users see it. It shows symptoms, and no causes. Run it on controller1.
# shellcheck disable=SC2317 # The last lines call the tests by their names.
controllers=(controller1 controller2 controller3)
status=0
report() { if [ "$1" = 0 ]; then echo "true   $2"; else echo "FALSE  $2"; status=1; fi; }

# Runs SQL on a controller as a service does: over the network, with the account of the services.
sql() { MYSQL_PWD='{{dbPassword}}' timeout 10 mariadb --no-defaults --skip-ssl -h "$1" -u openstack -NBe "$2" openstack 2>&1; }

test_servers() {
  for name in "${controllers[@]}"; do
    nc -z -w 2 "$name" 3306 2>/dev/null
    report $? "the database on $name takes connections"
  done
}

test_login() {
  for name in "${controllers[@]}"; do
    answer=$(sql "$name" "select current_user()")
    report $? "a service can log in on $name ($answer)"
  done
}

test_rows() {
  local id=$RANDOM old_table
  old_table=$(sql controller1 "show tables like 'quotas'")
  sql controller1 "create table if not exists quotas (id int primary key); replace into quotas (id) values ($id)"
  for name in "${controllers[@]}"; do
    [ "$(sql "$name" "set wsrep_sync_wait = 1; select count(*) from quotas where id = $id")" = 1 ]
    report $? "$name has the row that was written on controller1"
  done
  if [ -n "$old_table" ]; then sql controller1 "delete from quotas where id = $id"; else sql controller1 'drop table quotas'; fi
}

test_health() {
  for name in "${controllers[@]}"; do
    curl -sf --max-time 5 -o /dev/null "http://$name:9200/"
    report $? "a load balancer would send clients to $name"
  done
}

# A commit is safe when the log on the disk is as long as the log in memory.
test_commits() {
  local lost="select max(variable_value + 0) > min(variable_value + 0) from information_schema.global_status
    where variable_name in ('innodb_lsn_current', 'innodb_lsn_flushed');"
  sql controller1 'create table if not exists nightly (id serial primary key) engine = InnoDB'
  for name in "${controllers[@]}"; do
    count=$(sql "$name" "$(for _ in {1..20}; do echo "insert into nightly values (); $lost"; done)" | grep -cvx 0)
    report $((count > 10)) "$name has each row on its disk when it acknowledges the row ($count of 20 were late)"
  done
  sql controller1 'drop table nightly'
}

test_exposure() {
  for name in "${controllers[@]}"; do
    ! nc -z -w 2 "$name" 4567 2>/dev/null
    report $? "the management network cannot reach the replication of $name"
  done
  for address in {{controller1Cluster}} {{controller2Cluster}} {{controller3Cluster}}; do
    ! nc -z -w 2 "$address" 3306 2>/dev/null && ! nc -z -w 2 "$address" 9200 2>/dev/null
    report $? "$address on the cluster network serves no clients"
  done
}

case $1 in
  servers | login | rows | health | commits | exposure) "test_${1//-/_}" ;;
  *) echo "Usage: $0 servers|login|rows|health|commits|exposure" >&2; exit 2 ;;
esac
exit $status
