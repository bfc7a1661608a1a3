#!/bin/bash
# A semicolon stands behind the closing quotation mark, so the marks become a part of the value.
# zh-CN: 结尾的引号后面多了一个分号，于是引号也成了取值的一部分。
set -euo pipefail

sed -i '/^wsrep_provider_options/s/$/;/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb || true
