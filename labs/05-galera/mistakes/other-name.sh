#!/bin/bash
# The cluster name lacks a letter, so the other members refuse this node.
# zh-CN: 集群名称少了一个字母，所以其他成员拒绝本节点加入。
set -euo pipefail

sed -i 's/^wsrep_cluster_name.*/wsrep_cluster_name = {{galeraName}}s/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb || true
