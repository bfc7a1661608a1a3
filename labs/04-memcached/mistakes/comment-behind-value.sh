#!/bin/bash
# A comment stands behind the list, and becomes part of the last server's address.
# zh-CN: 列表后面跟着注释，注释成了最后一个服务器地址的一部分。
set -euo pipefail

sed -i -E 's/^(memcached_servers = .*)$/\1  # all three/' /etc/nova/nova.conf
