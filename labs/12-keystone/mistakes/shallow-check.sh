#!/bin/bash
# The health check asks /healthcheck, which does not look at the database.
set -euo pipefail

sed -i '/http-check/d; s,option httpchk$,& GET /healthcheck,' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
# Until HAProxy has checked every server.
sleep 6
