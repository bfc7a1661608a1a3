#!/bin/bash
# The list of members has only the bootstrapped node. While that node is down, this node finds nobody to join.
# zh-CN: 成员列表中只有最先引导的节点。该节点停机时，本节点就找不到可以加入的成员。
set -euo pipefail

sed -i 's|^wsrep_cluster_address.*|wsrep_cluster_address = gcomm://{{controller1Cluster}}|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
