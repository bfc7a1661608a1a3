#!/bin/bash
# The node tells the other members its management address.
# zh-CN: 本节点告诉其他成员的是自己的管理地址。
set -euo pipefail

sed -i 's|^wsrep_node_address .*|wsrep_node_address = {{controller2}}|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
