#!/bin/bash
# A time-out of zero was meant as "no limit", but it makes every connection fail.
# zh-CN: 把超时设为 0，本意是“不限时”，结果所有连接都会失败。
set -euo pipefail

sed -i -E 's/^(memcache_pool_socket_timeout = ).*$/\10/' /etc/nova/nova.conf
