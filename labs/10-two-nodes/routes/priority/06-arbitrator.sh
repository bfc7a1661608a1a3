#!/bin/bash
# garbd runs in a folder of its own, which its unit names.
set -euo pipefail

[ "$(hostname)" = controller3 ] || exit 0

export DEBIAN_FRONTEND=noninteractive
systemctl disable --quiet --now mariadb clustercheck
apt-get install -y -qq galera-arbitrator-4
mkdir -p /etc/systemd/system/garb.service.d
cat > /etc/systemd/system/garb.service.d/override.conf <<'UNIT'
[Service]
StateDirectory=arbitrator
WorkingDirectory=/var/lib/arbitrator
ExecStart=
ExecStart=/usr/bin/garbd --group {{galeraName}} --address gcomm://{{controller1Cluster}},{{controller2Cluster}}
Restart=always
RestartSec=3
UNIT
systemctl daemon-reload
systemctl restart garb
