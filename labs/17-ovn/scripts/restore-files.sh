#!/bin/bash
# Puts the files of the databases back, from any state of hide-files.sh.
set -e
if [ -d /var/lib/quorate-ovn ]; then
  systemctl stop 'ovn-*'
  cp -a /var/lib/quorate-ovn/. /var/lib/ovn
  sync /var/lib/ovn/*.db
  mv /var/lib/quorate-ovn /var/lib/quorate-ovn.part
fi
rm -rf /var/lib/quorate-ovn.part
nft delete table inet quorate_ovn 2>/dev/null || true
systemctl reset-failed 'ovn-*'
systemctl start ovn-central ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
