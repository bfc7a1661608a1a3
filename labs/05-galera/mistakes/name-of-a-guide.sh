#!/bin/bash
# All three nodes have the cluster name from a guide.
# zh-CN: 三个节点用的都是某份指南里的集群名称。
set -euo pipefail

sed -i 's|^wsrep_cluster_name .*|wsrep_cluster_name = my_wsrep_cluster|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
