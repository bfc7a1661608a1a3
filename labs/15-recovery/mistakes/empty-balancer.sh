#!/bin/bash
# HAProxy runs on the new controller, but without the database.
set -euo pipefail

sed -i '/^listen galera$/,/^$/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
