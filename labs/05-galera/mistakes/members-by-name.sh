#!/bin/bash
# The members are listed by name. The names lead to the management network, where no member listens.
# zh-CN: 成员列表写的是主机名。这些名称解析到管理网络，而那里没有成员在监听。
set -euo pipefail

sed -i 's|^wsrep_cluster_address .*|wsrep_cluster_address = gcomm://controller1,controller2,controller3|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb || true
