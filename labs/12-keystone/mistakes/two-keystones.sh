#!/bin/bash
# One server is missing.
set -euo pipefail

sed -i '/ server controller3 .*:5000/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
