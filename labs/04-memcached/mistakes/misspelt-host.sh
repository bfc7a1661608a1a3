#!/bin/bash
# The list of cache servers has a host name that does not exist.
# zh-CN: 缓存服务器列表中有一个不存在的主机名。
set -euo pipefail

sed -i '/^memcached_servers/s/controller3/contorller3/' /etc/nova/nova.conf
