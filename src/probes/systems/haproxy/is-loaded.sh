#!/bin/sh
# Succeeds if the running HAProxy was started or reloaded after the last change of its file.

# shellcheck disable=SC3013 # dash has -nt.
[ /run/haproxy.pid -nt /etc/haproxy/haproxy.cfg ] || exit 1
{ read -r id </run/haproxy.pid && read -r name <"/proc/$id/comm"; } 2>/dev/null && [ "$name" = haproxy ]
