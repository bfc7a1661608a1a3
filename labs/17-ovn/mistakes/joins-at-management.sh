#!/bin/bash
# The address to join through is on the management network, where Raft does not listen.
set -euo pipefail

systemctl stop 'ovn-*'
sed -i -E 's/(remote-addr=)[0-9.]+/\1{{controller1}}/' /etc/default/ovn-central
rm /var/lib/ovn/ovn{nb,sb}_db.db
systemctl start ovn-central
