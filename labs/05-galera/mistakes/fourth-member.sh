#!/bin/bash
# The list of members has the address of a machine that does not exist.
# zh-CN: 成员列表里有一个地址属于不存在的机器。
set -euo pipefail

sed -i '/^wsrep_cluster_address/s/$/,{{prefix}}.1.14/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
