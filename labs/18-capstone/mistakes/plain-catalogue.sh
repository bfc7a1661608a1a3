#!/bin/bash
# The catalogue sends users to an address without TLS.
# zh-CN: 服务目录把用户引向了没有 TLS 的地址。
set -euo pipefail

mariadb -e "update keystone.endpoint set url = replace(url, 'https:', 'http:')"
