#!/bin/bash
# Clients are spread over all three databases.
set -euo pipefail

sed -i 's/ backup$//' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
