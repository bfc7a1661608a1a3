#!/bin/bash
# HAProxy answers every request itself.
set -euo pipefail

sed -i '/^listen identity$/a\    http-request return status 200' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
