#!/bin/bash
# The settings are in a group with a plausible name that no server reads.
# zh-CN: 配置写在一个名称看似合理、服务器却不会读取的选项组里。
set -euo pipefail

sed -i 's/^\[galera\]/[wsrep]/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
