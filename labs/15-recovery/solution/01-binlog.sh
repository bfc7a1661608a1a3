#!/bin/bash
# A binary log on all three. The servers restart one after another, the writer last.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

days={{binlogDays}}
cat > /etc/mysql/mariadb.conf.d/99-binlog.cnf <<CONF
[mysqld]
log_bin = binlog
log_slave_updates = ON
binlog_expire_logs_seconds = $((days * 86400))
CONF

for name in controller3 controller2 controller1; do
  rsync /etc/mysql/mariadb.conf.d/99-binlog.cnf $name:/etc/mysql/mariadb.conf.d/
  now=$(ssh $name mariadb -NB <<<'select @@log_bin * @@log_slave_updates * @@binlog_expire_logs_seconds')
  [ "$now" = $((days * 86400)) ] ||
    ssh -n $name 'systemctl stop clustercheck; sleep 5; systemctl restart mariadb clustercheck'
  timeout 90 bash -c "until curl -sf http://$name:9200/; do sleep 0.5; done"
done
