#!/bin/bash
# A time has no unit, so HAProxy reads it as milliseconds.
# zh-CN: 一个时间没有写单位，HAProxy 会按毫秒理解。
set -euo pipefail

sed -i 's/timeout check 3s/timeout check 3/' /etc/haproxy/haproxy.cfg
