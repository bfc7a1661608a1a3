#!/bin/bash
# controller1 has more votes than the two others together, so they stop when it fails.
# zh-CN: controller1 的票数比另外两个节点加起来还多，所以它一失效，另外两个就停止服务。
set -euo pipefail

sed -i 's/gcache.size=64M;/& pc.weight=3;/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
