#!/bin/bash
# A server has joined with its management address.
set -euo pipefail

ask='ovn-appctl -t /run/ovn/ovnnb_db.ctl'
$ask cluster/leave OVN_Northbound
timeout 60 bash -c "while $ask cluster/status OVN_Northbound | grep -qE 'Status: (cluster member|leaving)'; do sleep 1; done"
systemctl stop 'ovn-*'
sed -i 's/nb-cluster-local-addr={{controller3Cluster}}/nb-cluster-local-addr={{controller3}}/' /etc/default/ovn-central
rm /var/lib/ovn/ovnnb_db.db
systemctl start ovn-central
timeout 90 bash -c "until $ask cluster/status OVN_Northbound | grep -q 'cluster member'; do sleep 1; done"
