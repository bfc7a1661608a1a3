#!/bin/bash
# One server is missing.
set -euo pipefail

sed -i '/ server controller2 .*:8778/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
