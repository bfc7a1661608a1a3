#!/bin/bash
# controller3 joins Pacemaker with its old node id and key.
set -euo pipefail

[ "$(hostname)" = controller3 ] || exit 0

systemctl disable haproxy cinder-volume
systemctl start corosync pacemaker
systemctl start multi-user.target
timeout 120 bash -c 'until systemctl is-active haproxy; do sleep 1; done'
