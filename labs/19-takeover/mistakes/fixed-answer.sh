#!/bin/bash
# HAProxy answers every request itself.
# zh-CN: HAProxy 自己应答了所有请求。
set -euo pipefail

sed -i '/^listen identity$/a\    http-request return status 200' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
