#!/bin/bash
# [cache] has the name that the option has in [keystone_authtoken].
set -euo pipefail

sed -i 's/^memcache_servers/memcached_servers/' /etc/keystone/keystone.conf.d/shared.conf
