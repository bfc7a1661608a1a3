#!/bin/bash
# The check expects success of a login that has to fail.
# zh-CN: 健康检查期待登录成功，而这次登录本来就应当失败。
set -euo pipefail

# Not on the holder of the VIP, so that the services go on working.
if ip -4 -oneline address show to '{{vip}}' | grep -q .; then exit 0; fi
sed -i 's/expect status 401/expect status 200/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
sleep 6
