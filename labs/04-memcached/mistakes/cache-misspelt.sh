#!/bin/bash
# A host name in the list of cache servers lacks a letter.
# zh-CN: 缓存服务器列表中有一个主机名少了一个字母。
set -euo pipefail

sed -i '/^memcache_servers/s/controller3/controler3/' /etc/nova/nova.conf
