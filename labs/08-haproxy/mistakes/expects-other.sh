#!/bin/bash
# HAProxy's health check was copied from a service that answers 401 when it is healthy.
# zh-CN: HAProxy 的健康检查抄自另一个服务，而那个服务正常时返回 401。
set -euo pipefail

sed -i '\,httpchk GET /$,a\    http-check expect status 401' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
