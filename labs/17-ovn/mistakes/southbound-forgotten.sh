#!/bin/bash
# Only the northbound database got the options of the cluster.
set -euo pipefail

systemctl stop 'ovn-*'
sed -i -E 's/ *--db-sb-cluster-[a-z]+-addr=[0-9.]*//g' /etc/default/ovn-central
rm /var/lib/ovn/ovnsb_db.db
systemctl start ovn-central
