#!/bin/bash
# The new databases join one after the other. Their donor goes on serving, and is never restarted.
set -euo pipefail

echo 'AVAILABLE_WHEN_DONOR=1' > /etc/default/clustercheck
[ "$(hostname)" = controller1 ] || exit 0

file=/etc/mysql/mariadb.conf.d/99-openstack.cnf
sed -i -e 's|^wsrep_cluster_address.*|wsrep_cluster_address = gcomm://{{controller1Cluster}},{{controller2Cluster}},{{controller3Cluster}}|' \
  -e 's/^wsrep_sst_method.*/wsrep_sst_method = mariabackup/' $file

# The arguments are a controller and its two addresses.
join() {
  if ssh -n "$1" pgrep -x mariadbd >/dev/null; then return; fi
  sed -e "s/^bind-address.*/bind-address = $2/" -e "s/^wsrep_node_address.*/wsrep_node_address = $3/" $file |
    ssh "$1" tee $file >/dev/null
  timeout 300 ssh -n "$1" systemctl enable --quiet --now mariadb
}
join controller2 {{controller2}} {{controller2Cluster}}
join controller3 {{controller3}} {{controller3Cluster}}
