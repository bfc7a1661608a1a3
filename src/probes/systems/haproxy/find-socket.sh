#!/bin/sh
# Prints the first statistics socket of HAProxy's configuration. Exits with 3 if there is none, and with 4 if it does not exist.

file=/etc/haproxy/haproxy.cfg
[ -f "$file" ] || exit 3
socket=$(sed -nE '\,^\s*stats\s+socket\s+(unix@)?(/[A-Za-z0-9_./-]+)(\s.*)?$, { s//\2/p; q }; 5000q' "$file")
[ -n "$socket" ] || exit 3
[ -S "$socket" ] || exit 4
echo "$socket"
