#!/bin/bash
# A server joined again with a new id, and the old one was never removed.
set -euo pipefail

systemctl stop 'ovn-*'
rm /var/lib/ovn/ovnnb_db.db
systemctl start ovn-central
timeout 90 bash -c 'until ovn-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound | grep -q "cluster member"; do sleep 1; done'
