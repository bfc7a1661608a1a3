#!/bin/bash
# The list has the same three servers as on the other controllers, but in another order.
# zh-CN: 列表中的三台服务器与其他控制节点相同，但顺序不同。
set -euo pipefail

sed -i '/^memcache_servers/s/controller1:11211,controller2:11211/controller2:11211,controller1:11211/' /etc/nova/nova.conf
