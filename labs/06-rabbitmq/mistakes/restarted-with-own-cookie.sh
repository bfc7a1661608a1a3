#!/bin/bash
# A member of the cluster was started again with another cookie.
# zh-CN: 集群的一个成员带着另一个 cookie 重新启动了。
set -euo pipefail

systemctl stop rabbitmq-server
od -An -N 20 -tx1 /dev/urandom | tr -d ' \n' > /var/lib/rabbitmq/.erlang.cookie
systemctl start --no-block rabbitmq-server
sleep 25
