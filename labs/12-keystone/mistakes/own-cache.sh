#!/bin/bash
# Each Keystone has the memcached of its own controller.
set -euo pipefail

sed -i "s/^memcache_servers.*/memcache_servers = $(hostname):11211/" /etc/keystone/keystone.conf.d/shared.conf
