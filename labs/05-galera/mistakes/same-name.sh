#!/bin/bash
# After the file was copied, its addresses were changed, but not the node's name.
# zh-CN: 复制文件后改了地址，却没有改节点名。
set -euo pipefail

sed -i 's/^wsrep_node_name.*/wsrep_node_name = controller2/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
