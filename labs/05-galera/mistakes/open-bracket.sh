#!/bin/bash
# The heading of an option group lacks its closing bracket.
# zh-CN: 一个选项组的标题缺少右方括号。
set -euo pipefail

sed -i 's/^\[galera\]/[galera/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
