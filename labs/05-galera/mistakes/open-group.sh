#!/bin/bash
# `listen_addr` is missing, so Galera's port is open on every network.
# zh-CN: 缺少 `listen_addr`，所以 Galera 的端口向所有网络开放。
set -euo pipefail

sed -i 's/^wsrep_provider_options.*/wsrep_provider_options = "gcache.size=64M"/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
