#!/bin/bash
# In [cache], the option has the name that belongs in [keystone_authtoken].
# zh-CN: [cache] 段中的选项用了 [keystone_authtoken] 段里的名称。
set -euo pipefail

sed -i 's/^memcache_servers/memcached_servers/' /etc/keystone/keystone.conf.d/shared.conf
