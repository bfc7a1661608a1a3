#!/bin/bash
# chronyd asks the right server, but at the standard port, where the lab's time source does not listen.
# zh-CN: chronyd 查询的服务器没错，但用的是标准端口，而实验的时间源不在该端口监听。
set -euo pipefail

sed -i 's/^server {{labHost}} .*/server {{labHost}} iburst minpoll 2 maxpoll 4/' /etc/chrony/chrony.conf
systemctl restart chrony
