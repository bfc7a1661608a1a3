#!/bin/bash
# The file has the new value, and the running server the old one.
set -euo pipefail

mv /etc/mysql/mariadb.conf.d/99-tuning.cnf /run/
# HAProxy has to move the clients away from the writer first.
[ "$(hostname)" != controller1 ] || { systemctl stop clustercheck; sleep 5; }
systemctl restart mariadb clustercheck
curl -sf --retry 90 --retry-delay 1 --retry-connrefused "http://$(hostname):9200/"
mv /run/99-tuning.cnf /etc/mysql/mariadb.conf.d/
