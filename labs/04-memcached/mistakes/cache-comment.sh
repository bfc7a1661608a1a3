#!/bin/bash
# A comment stands behind the list of cache servers.
# zh-CN: 缓存服务器列表后面跟着注释。
set -euo pipefail

sed -i '/^memcache_servers/s/$/ # all three/' /etc/nova/nova.conf
