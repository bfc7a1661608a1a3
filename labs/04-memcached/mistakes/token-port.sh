#!/bin/bash
# In the list for the token cache, two digits of the port are swapped.
# zh-CN: 令牌缓存的列表中，端口号有两位数字写反了。
set -euo pipefail

sed -i '/^memcached_servers/s/11211/11121/g' /etc/nova/nova.conf
