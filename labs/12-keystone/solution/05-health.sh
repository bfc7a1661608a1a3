#!/bin/bash
# A health check that needs the database: a login to an unknown domain has to be refused.
set -euo pipefail

sed -i '/^listen keystone$/,/^$/{/httpchk\|http-check/d}' /etc/haproxy/haproxy.cfg
sed -i '/^listen keystone$/r /dev/stdin' /etc/haproxy/haproxy.cfg <<'CONF'
    option httpchk
    http-check send meth POST uri /v3/auth/tokens hdr Content-Type application/json body '{"auth":{"identity":{"methods":["password"],"password":{"user":{"name":"x","domain":{"id":"none"}}}}}}'
    http-check expect status 401
CONF
haproxy -c -q -f /etc/haproxy/haproxy.cfg
systemctl reload haproxy
