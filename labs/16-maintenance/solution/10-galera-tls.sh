#!/bin/bash
# The task is optional, and the route galera-tls does it. This completes a change that was left half done.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for name in controller3 controller2 controller1; do
  ssh $name bash -eu <<'ON'
grep -q socket.dynamic=true /etc/mysql/mariadb.conf.d/99-openstack.cnf || exit 0
sed -i 's/socket.dynamic=true; //' /etc/mysql/mariadb.conf.d/99-openstack.cnf
# HAProxy has to move the clients away from the writer first.
[ "$(hostname)" != controller1 ] || { systemctl stop clustercheck; sleep 5; }
systemctl restart mariadb clustercheck
curl -sf --retry 90 --retry-delay 1 --retry-connrefused "http://$(hostname):9200/"
ON
done
