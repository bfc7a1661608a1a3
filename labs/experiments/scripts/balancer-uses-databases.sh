#!/bin/bash
# This HAProxy can send clients to each database whose health check answers. A database that is down costs points in its own lab.
socket=$(grep -m 1 -oP '^\s*stats\s+socket\s+(unix@)?\K/\S+' /etc/haproxy/haproxy.cfg) || exit 0
servers=$(echo 'show servers state' | timeout 5 socat - "$socket") || exit 1
# Column 6 is 2 for a server that is up. In column 7, the flags 8 and 16 mean that it is drained.
while read -r name address; do
  if curl -sf -m 3 -o /dev/null "http://$address:9200/"; then echo "HAProxy does not use $name, although that database is healthy"; exit 1; fi
done < <(awk '$19 == 3306 && ($6 != 2 || int($7 / 8) % 4) { print $2 "/" $4, $5 }' <<< "$servers")
