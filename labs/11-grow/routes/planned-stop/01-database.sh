#!/bin/bash
# The health check stays strict, and HAProxy does not ask it during the transfers. The list of members has ports.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

file=/etc/mysql/mariadb.conf.d/99-openstack.cnf
sed -i -e 's|gcomm://.*|gcomm://{{controller1Cluster}}:4567,{{controller2Cluster}}:4567,{{controller3Cluster}}:4567|' \
  -e 's/= rsync/= mariabackup/' $file

echo 'disable health galera/controller1' | socat - /run/haproxy/admin.sock
for number in 2 3; do
  sed -E "/^(bind-address|wsrep_node_address)/s/1$/$number/" $file | ssh controller$number tee $file >/dev/null
  timeout 300 ssh -n controller$number systemctl enable --quiet --now mariadb
done
timeout 60 bash -c 'until curl -sf -o /dev/null http://controller1:9200/; do sleep 1; done'
echo 'enable health galera/controller1' | socat - /run/haproxy/admin.sock
