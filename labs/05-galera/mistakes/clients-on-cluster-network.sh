#!/bin/bash
# The two addresses were mixed up, so MariaDB waits for clients on the cluster network.
# zh-CN: 两个地址弄混了，MariaDB 在集群网络上等待客户端连接。
set -euo pipefail

sed -i 's|^bind-address .*|bind-address = {{controller1Cluster}}|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
