#!/bin/bash
# One list of cache servers has only two servers.
# zh-CN: 有一个缓存服务器列表只写了两台服务器。
set -euo pipefail

sed -i 's/^memcache_servers.*/memcache_servers = controller1:11211,controller2:11211/' /etc/nova/nova.conf
