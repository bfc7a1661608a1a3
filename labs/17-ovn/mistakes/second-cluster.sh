#!/bin/bash
# controller1 came back with an empty disk and without an address to join through.
set -euo pipefail

systemctl stop 'ovn-*'
sed -i -E 's/(remote-addr=)[0-9.]+/\1/' /etc/default/ovn-central
rm /var/lib/ovn/ovn{nb,sb}_db.db
systemctl start ovn-central
