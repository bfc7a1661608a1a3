#!/bin/bash
# Two rounds: first each node accepts both kinds of connections, then only TLS.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for name in controller3 controller2 controller1; do
  ssh $name bash -eu <<'ON'
tls='socket.ssl_cert=/etc/cloud-tls/cert.pem; socket.ssl_key=/etc/cloud-tls/key.pem'
tls="socket.dynamic=true; $tls; socket.ssl_ca=/etc/ssl/certs/cloud-ca.pem"
sed -i "/^wsrep_provider_options/s,\",\"$tls; ," \
  /etc/mysql/mariadb.conf.d/99-openstack.cnf
# HAProxy has to move the clients away from the writer first.
[ "$(hostname)" != controller1 ] || { systemctl stop clustercheck; sleep 5; }
systemctl restart mariadb clustercheck
curl -sf --retry 90 --retry-delay 1 --retry-connrefused "http://$(hostname):9200/"
ON
done
for name in controller3 controller2 controller1; do
  ssh $name bash -eu <<'ON'
sed -i 's/socket.dynamic=true; //' /etc/mysql/mariadb.conf.d/99-openstack.cnf
# HAProxy has to move the clients away from the writer first.
[ "$(hostname)" != controller1 ] || { systemctl stop clustercheck; sleep 5; }
systemctl restart mariadb clustercheck
curl -sf --retry 90 --retry-delay 1 --retry-connrefused "http://$(hostname):9200/"
ON
done
timeout 120 bash -c 'until curl -sf --max-time 5 -o /dev/null http://{{vip}}:5000/v3; do sleep 1; done'
