#!/bin/bash
# controller3 creates the clusters with ovsdb-tool. A server without a file always joins, through both others.
set -euo pipefail

case $(hostname) in
  controller1) own={{controller1Cluster}} others='{{controller2Cluster}} {{controller3Cluster}}' ;;
  controller2) own={{controller2Cluster}} others='{{controller1Cluster}} {{controller3Cluster}}' ;;
  controller3) own={{controller3Cluster}} others='{{controller1Cluster}} {{controller2Cluster}}' ;;
esac
nb=tcp:{{controller1}}:6641,tcp:{{controller2}}:6641,tcp:{{controller3}}:6641
cat > /etc/default/ovn-central <<CONF
OVN_CTL_OPTS=--db-nb-cluster-local-addr=$own --db-sb-cluster-local-addr=$own \\
  --ovn-northd-nb-db=$nb --ovn-northd-sb-db=${nb//:6641/:6642}
CONF

while read -r db name port; do
  file=/var/lib/ovn/ovn${db}_db.db remotes=
  for other in $others; do remotes+=" tcp:$other:$port"; done
  mkdir -p "/etc/systemd/system/ovn-ovsdb-server-$db.service.d"
  cat > "/etc/systemd/system/ovn-ovsdb-server-$db.service.d/join.conf" <<UNIT
[Service]
ExecStartPre=/bin/sh -c 'test -e $file || ovsdb-tool join-cluster $file $name tcp:$own:$port$remotes'
UNIT
  [ "$(hostname)" != controller3 ] || [ -e "$file" ] ||
    ovsdb-tool --election-timer={{electionTimer}} create-cluster "$file" "/usr/share/ovn/ovn-$db.ovsschema" "tcp:$own:$port"
done <<< $'nb OVN_Northbound 6643\nsb OVN_Southbound 6644'
systemctl daemon-reload
systemctl start ovn-central
