#!/bin/bash
# Pacemaker finds the three running databases, and takes them over without a restart.
set -euo pipefail

systemctl disable --quiet mariadb
install -d -o mysql -g adm /var/log/mysql
[ "$(hostname)" = controller1 ] || exit 0

crm -F configure load update - <<'CRM'
primitive galera ocf:heartbeat:galera \
  params wsrep_cluster_address="gcomm://{{controller1Cluster}},{{controller2Cluster}},{{controller3Cluster}}" \
    cluster_host_map="controller1:{{controller1Cluster}};controller2:{{controller2Cluster}};controller3:{{controller3Cluster}}" \
  op start timeout=120s op stop timeout=120s op promote timeout=300s op demote timeout=120s \
  op monitor interval=10s timeout=60s role=Promoted \
  op monitor interval=11s timeout=60s role=Unpromoted
clone galera-clone galera meta promotable=true promoted-max=3
CRM
timeout 300 crm_resource --wait
