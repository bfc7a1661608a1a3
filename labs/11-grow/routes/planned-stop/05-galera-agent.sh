#!/bin/bash
# The databases are stopped first, so the agent bootstraps at once. Its list has names, and needs no map.
set -euo pipefail

install -d -o mysql -g adm /var/log/mysql
[ "$(hostname)" = controller1 ] || exit 0

for name in controller3 controller2 controller1; do ssh -n $name systemctl disable --quiet --now mariadb; done
crm -F configure load update - <<'CRM'
primitive db ocf:heartbeat:galera params wsrep_cluster_address="gcomm://controller1,controller2,controller3" \
  op start timeout=120s op stop timeout=120s op promote timeout=300s op demote timeout=120s \
  op monitor interval=10s timeout=60s role=Promoted op monitor interval=20s timeout=60s role=Unpromoted
clone databases db meta promotable=true promoted-max=3 ordered=true
CRM
timeout 300 bash -c 'until crm_mon -1 | grep -q "Promoted: . controller1 controller2 controller3"; do sleep 1; done'
