#!/bin/bash
# MariaDB listens on every address, also on the VIP, and was started before HAProxy.
# zh-CN: MariaDB 监听所有地址，包括虚拟 IP，而且先于 HAProxy 启动。
set -euo pipefail

echo -e '[mysqld]\nbind-address = 0.0.0.0' > /etc/mysql/mariadb.conf.d/zz-everywhere.cnf
crm --wait node standby "$(hostname)"
systemctl stop haproxy
systemctl restart mariadb
timeout 60 bash -c 'until mariadb -NBe "show status like \"wsrep_local_state_comment\"" | grep -q Synced; do sleep 0.5; done'
crm node online "$(hostname)"
timeout 60 bash -c 'until systemctl is-failed --quiet haproxy || crm_mon -1 | grep -q "haproxy.* on $(hostname) returned"; do sleep 0.5; done'
