#!/bin/bash
# The list for the token cache has only the two other controllers.
# zh-CN: 令牌缓存的列表中只有另外两个控制节点。
set -euo pipefail

sed -i '/^memcached_servers/s/controller1:11211,//' /etc/nova/nova.conf
