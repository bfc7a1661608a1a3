#!/bin/bash
# The option of the first start has stayed in the unit, so the node does not join the cluster at its next start.
# zh-CN: 首次启动用的引导选项留在了单元里，所以节点下次启动时不会加入集群。
set -euo pipefail

mkdir -p /etc/systemd/system/mariadb.service.d
printf '[Service]\nEnvironment=MYSQLD_OPTS=--wsrep-new-cluster\n' > /etc/systemd/system/mariadb.service.d/first-node.conf
systemctl daemon-reload
