#!/bin/bash
# The port was copied from the lesson on HAProxy.
set -euo pipefail

sed -i 's/:{{customerDbPort}}$/:3306/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
