#!/bin/bash
# The second round is missing, so the node still accepts connections without TLS.
set -euo pipefail

tls='socket.ssl_cert=/etc/cloud-tls/cert.pem; socket.ssl_key=/etc/cloud-tls/key.pem'
tls="socket.dynamic=true; $tls; socket.ssl_ca=/etc/ssl/certs/cloud-ca.pem"
sed -i "/^wsrep_provider_options/s,\",\"$tls; ," \
  /etc/mysql/mariadb.conf.d/99-openstack.cnf
# HAProxy has to move the clients away from the writer first.
[ "$(hostname)" != controller1 ] || { systemctl stop clustercheck; sleep 5; }
systemctl restart mariadb clustercheck
curl -sf --retry 90 --retry-delay 1 --retry-connrefused "http://$(hostname):9200/"
