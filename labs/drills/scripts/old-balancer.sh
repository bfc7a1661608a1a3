#!/bin/bash
# Starts a second HAProxy outside of its unit. Its file has a port at which no database listens.
set -euo pipefail

cat > /root/haproxy-migration.cfg <<'CONF'
defaults
    timeout connect 2s
    timeout client 90m
    timeout server 90m
    retries 0

listen galera
    bind {{vip}}:3306
    mode tcp
    server controller1 {{controller1}}:3307
CONF
systemd-run --quiet --scope haproxy -D -f /root/haproxy-migration.cfg </dev/null >/dev/null 2>&1
