#!/bin/bash
# The servers offer TLS, Keystone uses it, and then its account demands it.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for name in controller3 controller2 controller1; do
  ssh $name bash -eu <<'ON'
cat > /etc/mysql/mariadb.conf.d/99-tls.cnf <<'CONF'
[mysqld]
ssl_cert = /etc/cloud-tls/cert.pem
ssl_key = /etc/cloud-tls/key.pem
ssl_ca = /etc/ssl/certs/cloud-ca.pem

[sst]
ssl-mode = DISABLED
CONF
[ "$(mariadb -NBe 'select @@ssl_cert')" != /etc/cloud-tls/cert.pem ] || exit 0
# HAProxy has to move the clients away from the writer first.
[ "$(hostname)" != controller1 ] || { systemctl stop clustercheck; sleep 5; }
systemctl restart mariadb clustercheck
curl -sf --retry 90 --retry-delay 1 --retry-connrefused "http://$(hostname):9200/"
ON
done
pids=()
for name in controller1 controller2 controller3; do
  ssh $name bash -eu <<'ON' &
started=$(date +%s -d "$(systemctl show keystone -P ExecMainStartTimestamp)")
! find /etc/keystone/keystone.conf.d -name '*.conf' ! -newermt "@$((started + 1))" -exec cat {} + | grep -q 'ssl_ca=' || exit 0
sed -i '/^connection/s,/keystone$,&?ssl_ca=/etc/ssl/certs/cloud-ca.pem,' \
  /etc/keystone/keystone.conf.d/*.conf
systemctl restart keystone
curl -sf --retry 240 --retry-delay 1 --retry-all-errors "http://$(hostname):5000/v3"
ON
  pids+=($!)
done
for pid in "${pids[@]}"; do wait "$pid"; done
mariadb -e "alter user keystone2@'%' require ssl"
