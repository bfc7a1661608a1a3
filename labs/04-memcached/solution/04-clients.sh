#!/bin/bash
# One list of servers for both clients of a service: the same on every controller.
set -euo pipefail

mkdir -p /etc/nova
touch /etc/nova/nova.conf
# The lab rabbitmq has sections of its own in this file. They stay.
others=$(sed '1s/^\xef\xbb\xbf//' /etc/nova/nova.conf | awk '/^\[/ { keep = !/^\[(keystone_authtoken|cache)\]/ } keep')
cat > /etc/nova/nova.conf <<'CONF'
[keystone_authtoken]
memcached_servers = controller1:11211,controller2:11211,controller3:11211

[cache]
enabled = true
backend = oslo_cache.memcache_pool
memcache_servers = controller1:11211,controller2:11211,controller3:11211
CONF
[ -z "$others" ] || printf '\n%s\n' "$others" >> /etc/nova/nova.conf
