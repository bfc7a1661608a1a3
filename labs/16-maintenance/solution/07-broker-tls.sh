#!/bin/bash
# A second port with TLS on each broker, which Keystone uses.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for name in controller3 controller2 controller1; do
  ssh $name bash -eu <<'ON'
! nc -z "$(hostname)" 5671 || exit 0
sed -i '/^listeners\.ssl\|^ssl_options/d' /etc/rabbitmq/rabbitmq.conf
cat >> /etc/rabbitmq/rabbitmq.conf <<CONF
listeners.ssl.default = $(hostname -i):5671
ssl_options.certfile = /etc/cloud-tls/cert.pem
ssl_options.keyfile = /etc/cloud-tls/key.pem
ssl_options.cacertfile = /etc/ssl/certs/cloud-ca.pem
CONF
systemctl restart rabbitmq-server
ON
done
pids=()
for name in controller1 controller2 controller3; do
  ssh $name bash -eu <<'ON' &
started=$(date +%s -d "$(systemctl show keystone -P ExecMainStartTimestamp)")
! find /etc/keystone/keystone.conf.d -name '*.conf' ! -newermt "@$((started + 1))" -exec cat {} + | grep -q '^ssl_ca_file' || exit 0
sed -i -E '/^transport_url/s/(@controller.)(:5672)?([,/])/\1:5671\3/g' \
  /etc/keystone/keystone.conf.d/*.conf
cat > /etc/keystone/keystone.conf.d/tls.conf <<'CONF'
[oslo_messaging_rabbit]
ssl = true
ssl_ca_file = /etc/ssl/certs/cloud-ca.pem
CONF
systemctl restart keystone
curl -sf --retry 240 --retry-delay 1 --retry-all-errors "http://$(hostname):5000/v3"
ON
  pids+=($!)
done
for pid in "${pids[@]}"; do wait "$pid"; done
timeout 120 bash -c 'until curl -sf --max-time 5 -o /dev/null http://{{vip}}:5000/v3; do sleep 1; done'
