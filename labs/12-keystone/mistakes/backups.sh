#!/bin/bash
# The section was copied from Galera's, with its backups.
set -euo pipefail

sed -i -E '/controller[23] .*:5000/s/$/ backup/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
