#!/bin/bash
# HAProxy loads the states of its servers at each start, from a file that was saved while two databases were in maintenance.
set -euo pipefail

ask() { echo "$1" | socat - /run/haproxy/admin.sock; }
state=/var/lib/haproxy/server-state
ask 'show servers state' > $state
sed -i -e "/^global\$/a \\    server-state-file $state" -e '/^defaults$/a \    load-server-state-from-file global' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
ask 'show servers state' | awk '$2 == "galera" && $4 != "controller1" { $6 = 0; $7 = 1 } 1' > $state
