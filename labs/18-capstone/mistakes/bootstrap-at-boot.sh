#!/bin/bash
# controller1 forms a new cluster at each start.
# zh-CN: controller1 每次启动都会建立一个新集群。
set -euo pipefail

install -D -m 644 /dev/stdin /etc/systemd/system/mariadb.service.d/bootstrap.conf <<'UNIT'
[Service]
ExecStartPre=sed -i 's/^safe_to_bootstrap.*/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat
Environment=MYSQLD_OPTS=--wsrep-new-cluster
UNIT
systemctl daemon-reload
