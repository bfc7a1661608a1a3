#!/bin/bash
# HAProxy only connects to the health check, and does not read its answer.
set -euo pipefail

sed -i '\,option httpchk GET /$,d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
