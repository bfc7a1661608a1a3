#!/bin/bash
# An option is misspelt. The running server does not mind, but its next start will fail.
# zh-CN: 有一个选项拼错了。正在运行的服务器不受影响，但下次启动会失败。
set -euo pipefail

sed -i 's/^wsrep_cluster_name/wsrep_cluster_nmae/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
