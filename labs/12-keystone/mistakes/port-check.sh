#!/bin/bash
# HAProxy only connects to the port.
set -euo pipefail

sed -i '/^listen keystone$/,/^$/{/httpchk\|http-check/d}' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
sleep 6
