#!/bin/bash
# Tests the load balancer as its users see it. It shows symptoms, and no causes. Run it on controller1.
# shellcheck disable=SC2317 # The last lines call the tests by their names.
controllers=(controller1 controller2 controller3)
status=0
report() { if [ "$1" = 0 ]; then echo "true   $2"; else echo "FALSE  $2"; status=1; fi; }

# Prints the name of the database that a new connection to the VIP reaches.
ask_database() { MYSQL_PWD='{{dbPassword}}' timeout 5 mariadb --no-defaults --skip-ssl -h {{vip}} -u openstack -NBe 'select @@hostname' 2>/dev/null; }

test_writers() {
  names=$(for _ in {1..6}; do ask_database; done | sort -u | xargs)
  report $(($(wc -w <<<"$names") != 1)) "six connections reach the same database (they reach: $names)"
}

test_connections() {
  for _ in {1..100}; do
    exec {connection}<>/dev/tcp/{{vip}}/3306
    read -r -t 1 -n 1 -u "$connection" || break
  done
  ask_database >/dev/null
  report $? 'a new client reaches the database while a pool of 100 connections is open'
}

test_api() {
  names=$(for _ in {1..9}; do curl -sf --max-time 3 http://{{vip}}:8774/; done | sort -u | xargs)
  report $(($(wc -w <<<"$names") != 3)) "all three controllers answer some of nine requests (answers from: $names)"
}

test_failover() {
  holder=$(crm_resource --quiet --locate --resource vip)
  # In a copy of the cluster's state, HAProxy may not run on the holder of the VIP.
  ban="<rsc_location id=\"nightly\" rsc-pattern=\"haproxy\" node=\"$holder\" score=\"-INFINITY\"/>"
  cibadmin --query | sed "s,</constraints>,$ban&," | crm_simulate --simulate --xml-pipe |
    sed -n '/^Revised Cluster Status/,$p' | grep -E '\* vip\s.*Started' | grep -qv "$holder"
  report $? "the VIP would leave $holder if HAProxy could not run there"
}

test_statistics() {
  for name in "${controllers[@]}"; do
    curl -sf --max-time 3 -o /dev/null -u 'admin:{{statisticsPassword}}' "http://$name:8404/"
    report $? "monitoring can read the statistics of $name"
  done
}

test_exposure() {
  for name in "${controllers[@]}"; do
    ! curl -sf --max-time 3 -o /dev/null "http://$name:8404/"
    report $? "$name tells a stranger nothing"
  done
  for address in {{controller1Cluster}} {{controller2Cluster}} {{controller3Cluster}}; do
    ! nc -z -w 2 "$address" 8404 2>/dev/null
    report $? "$address on the cluster network has no web page"
  done
}

case $1 in
  writers | connections | api | failover | statistics | exposure) "test_${1//-/_}" ;;
  *) echo "Usage: $0 writers|connections|api|failover|statistics|exposure" >&2; exit 2 ;;
esac
exit $status
