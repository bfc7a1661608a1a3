#!/bin/bash
# A time-out has a unit, but the option takes only a number.
# zh-CN: 超时时间带了单位，而这个选项只接受数字。
set -euo pipefail

sed -i 's/^memcache_socket_timeout.*/memcache_socket_timeout = 1s/' /etc/nova/nova.conf
