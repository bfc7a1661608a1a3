#!/bin/bash
# In the list for the token cache, the controller names itself first.
# zh-CN: 在令牌缓存的列表中，本节点把自己排在了第一位。
set -euo pipefail

sed -i '/^memcached_servers/s/controller1:11211,controller2:11211/controller2:11211,controller1:11211/' /etc/nova/nova.conf
