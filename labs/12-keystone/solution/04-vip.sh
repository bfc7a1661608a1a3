#!/bin/bash
# HAProxy in front of the three, and the VIP in the catalogue.
set -euo pipefail

file=/etc/haproxy/haproxy.cfg
sed -i '/^listen keystone$/,/^$/d' "$file"
sed -i '${/^$/d}' "$file"
cat >> "$file" <<'CONF'

listen keystone
    bind {{vip}}:5000
    mode http
    balance roundrobin
    option httpchk GET /healthcheck
    timeout client 1m
    timeout server 1m
    default-server inter 5s fastinter 1s downinter 1s rise 1 fall 3
    server controller1 {{controller1}}:5000 check
    server controller2 {{controller2}}:5000 check
    server controller3 {{controller3}}:5000 check
CONF
haproxy -c -q -f "$file"
systemctl reload haproxy

install -m 600 /dev/stdin /root/openrc <<'CONF'
export OS_AUTH_URL=http://{{vip}}:5000/v3 OS_IDENTITY_API_VERSION=3
export OS_USERNAME=admin OS_PASSWORD={{adminPassword}} OS_PROJECT_NAME=admin
export OS_USER_DOMAIN_ID=default OS_PROJECT_DOMAIN_ID=default
CONF
timeout 240 bash -c "until curl -sf --max-time 5 -o /dev/null http://{{vip}}:5000/healthcheck; do sleep 1; done" ||
  { echo 'The VIP does not answer after 240 s:' >&2; tail -n 4 /var/log/keystone/keystone.log >&2; exit 1; }

[ "$(hostname)" = controller1 ] || exit 0
# On an existing cloud, this only corrects the endpoints.
url=http://{{vip}}:5000/v3
keystone-manage bootstrap --bootstrap-password {{adminPassword}} \
  --bootstrap-region-id RegionOne --bootstrap-public-url $url \
  --bootstrap-internal-url $url --bootstrap-admin-url $url
