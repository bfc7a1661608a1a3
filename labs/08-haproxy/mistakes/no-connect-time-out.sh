#!/bin/bash
# HAProxy has no time-out for connecting, so it waits for a dead machine as long as TCP does.
# zh-CN: HAProxy 没有设置连接超时，遇到宕机的机器时，要一直等到 TCP 放弃。
set -euo pipefail

sed -i '/timeout connect/d' /etc/haproxy/haproxy.cfg
