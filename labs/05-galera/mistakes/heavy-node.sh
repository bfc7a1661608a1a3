#!/bin/bash
# controller1 has more votes than the two others together, so they stop when it fails.
set -euo pipefail

sed -i 's/gcache.size=64M;/& pc.weight=3;/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
systemctl restart mariadb
