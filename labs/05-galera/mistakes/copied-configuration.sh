#!/bin/bash
# The file of controller2 was copied unchanged, with controller2's addresses and name.
# zh-CN: 原样复制了 controller2 的文件，地址和节点名都没有改。
set -euo pipefail

scp -q controller2:/etc/mysql/mariadb.conf.d/99-openstack.cnf /etc/mysql/mariadb.conf.d/
systemctl restart mariadb || true
