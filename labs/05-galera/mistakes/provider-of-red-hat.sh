#!/bin/bash
# The path of the provider comes from a guide for another distribution.
# zh-CN: provider 的路径抄自另一个发行版的指南。
set -euo pipefail

sed -i 's|^wsrep_provider .*|wsrep_provider = /usr/lib64/galera-4/libgalera_smm.so|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb || true
