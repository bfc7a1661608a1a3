#!/bin/bash
# Two questions in one health check: first /healthcheck, then a login to an unknown domain.
set -euo pipefail

sed -i '\,httpchk GET /v3$,d' /etc/haproxy/haproxy.cfg
sed -i '/^backend identity-servers$/r /dev/stdin' /etc/haproxy/haproxy.cfg <<'CONF'
    option httpchk
    http-check connect
    http-check send meth GET uri /healthcheck
    http-check expect status 200
    http-check connect
    http-check send meth POST uri /v3/auth/tokens hdr Content-Type application/json body '{"auth":{"identity":{"methods":["password"],"password":{"user":{"name":"x","domain":{"id":"none"}}}}}}'
    http-check expect status 401
CONF
systemctl reload haproxy
