#!/bin/bash
# HAProxy uses all backup servers at once. There is one writer now, but there are two writers as soon as it fails.
# zh-CN: HAProxy 会同时使用所有备用服务器。现在只有一个写节点，它一出故障就会有两个。
set -euo pipefail

sed -i '/^listen galera$/a\    option allbackups' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
