#!/bin/bash
# HAProxy uses TLS towards servers that do not offer it.
set -euo pipefail

sed -i 's/default-server check /&ssl verify none /' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
