#!/bin/bash
# Each Keystone has the memcached of its own controller.
# zh-CN: 每个 Keystone 只使用本控制节点的 memcached。
set -euo pipefail

sed -i "s/^memcache_servers.*/memcache_servers = $(hostname):11211/" /etc/keystone/keystone.conf.d/shared.conf
