#!/bin/bash
# The address for clients is set, but the option that opens the port is missing.
set -euo pipefail

sed -i 's/ --db-nb-create-insecure-remote=yes//' /etc/default/ovn-central
systemctl restart ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
