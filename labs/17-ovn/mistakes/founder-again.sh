#!/bin/bash
# controller1 has no address to join through, which nothing shows until its disk is lost.
set -euo pipefail

sed -i -E 's/(remote-addr=)[0-9.]+/\1/' /etc/default/ovn-central
systemctl restart ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
