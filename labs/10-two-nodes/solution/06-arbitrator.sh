#!/bin/bash
# controller3 votes in Galera, but has no database.
set -euo pipefail

[ "$(hostname)" = controller3 ] || exit 0

export DEBIAN_FRONTEND=noninteractive
apt-get install -y -qq galera-arbitrator-4
systemctl disable --quiet --now mariadb clustercheck
cat > /etc/default/garb <<'CONF'
GALERA_NODES="{{controller1Cluster}}:4567,{{controller2Cluster}}:4567"
GALERA_GROUP="{{galeraName}}"
GALERA_OPTIONS="gmcast.listen_addr=tcp://{{controller3Cluster}}:4567"
WORK_DIR=/var/lib/garb
CONF
mkdir -p /etc/systemd/system/garb.service.d
cat > /etc/systemd/system/garb.service.d/lab.conf <<'UNIT'
[Service]
StateDirectory=garb
Restart=on-failure
RestartSec=5
UNIT
systemctl daemon-reload
systemctl enable --quiet garb
systemctl restart garb
