#!/bin/bash
# controller1 still has the empty list of members with which it began.
set -euo pipefail

sed -i 's|^wsrep_cluster_address.*|wsrep_cluster_address = gcomm://|' /etc/mysql/mariadb.conf.d/99-openstack.cnf
