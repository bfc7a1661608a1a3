#!/bin/bash
# A frontend and a backend, names instead of addresses, and the endpoints changed one by one.
set -euo pipefail

cat >> /etc/haproxy/haproxy.cfg <<'CONF'

frontend identity
    bind {{vip}}:5000
    mode http
    default_backend identity-servers

backend identity-servers
    mode http
    balance leastconn
    option httpchk GET /v3
    server k1 controller1:5000 check inter 3s
    server k2 controller2:5000 check inter 3s
    server k3 controller3:5000 check inter 3s
CONF
systemctl reload haproxy

install -m 600 /dev/stdin /root/openrc <<'CONF'
export OS_AUTH_URL=http://{{vip}}:5000/v3 OS_IDENTITY_API_VERSION=3
export OS_USERNAME=admin OS_PASSWORD={{adminPassword}} OS_PROJECT_NAME=admin
export OS_USER_DOMAIN_ID=default OS_PROJECT_DOMAIN_ID=default
CONF
timeout 240 bash -c "until curl -sf --max-time 5 -o /dev/null http://{{vip}}:5000/healthcheck; do sleep 1; done" ||
  { echo 'The VIP does not answer after 240 s:' >&2; tail -n 4 /var/log/keystone/keystone.log >&2; exit 1; }

[ "$(hostname)" = controller1 ] || exit 0
. /root/openrc
for id in $(openstack endpoint list --service identity -f value -c ID); do
  openstack endpoint set --url http://{{vip}}:5000/v3/ $id
done
