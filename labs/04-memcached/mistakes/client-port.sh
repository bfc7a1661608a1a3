#!/bin/bash
# The list of cache servers names a port on which no memcached listens.
# zh-CN: 缓存服务器列表中的端口上没有 memcached 在监听。
set -euo pipefail

sed -i '/^memcache_servers/s/controller2:11211/controller2:11221/' /etc/nova/nova.conf
