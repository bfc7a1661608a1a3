#!/bin/bash
# Counts the servers with port 8776 that this controller's HAProxy uses, and prints the public endpoint.
socket=$(grep -m 1 -oP '^\s*stats socket \K\S+' /etc/haproxy/haproxy.cfg)
# The fields are the address, the state (2 is up), and the port.
echo 'show servers state' | timeout 2 nc -NU "$socket" |
  awk '$6 == 2 && $19 == 8776 && !seen[$5]++ { count++ } END { print count + 0, "servers are up" }'
[ -n "$(ss -Hltn 'src {{vip}} and sport = :8776')" ] || echo 'nothing listens on port 8776 of the VIP'
mariadb -NBe 'select distinct concat("endpoint ", url) from keystone.endpoint join keystone.service on service.id = service_id
  where type in ("block-storage", "volumev3") and interface = "public"' | sed -E 's,/([%$]\((project|tenant)_id\)s)?$,,'
