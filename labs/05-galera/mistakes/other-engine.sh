#!/bin/bash
# Tables get another storage engine than InnoDB, so they are not replicated.
# zh-CN: 数据表使用的存储引擎不是 InnoDB，所以不会被复制。
set -euo pipefail

sed -i 's/^default_storage_engine.*/default_storage_engine = Aria/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
mariadb -e 'set global default_storage_engine = Aria'
