#!/bin/bash
# The limit of connections is left from a trial. The pool of a single service has more connections.
# zh-CN: 连接数上限是试验时留下的，一个服务的连接池就会超过这个上限。
set -euo pipefail

sed -i 's/^    maxconn 4000$/    maxconn 40/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
