#!/bin/bash
# The package, without the databases that it creates.
set -euo pipefail

export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq ovn-central
for file in /var/lib/ovn/ovn{nb,sb}_db.db; do
  ovsdb-tool db-is-clustered "$file" 2>/dev/null || { systemctl stop 'ovn-*'; rm -f "$file"; }
done
