#!/bin/bash
# Starts both databases as on a new disk. No packet may pass meanwhile, so that they can neither join nor serve empty data.
set -e
nft -f - <<'NFT'
table inet quorate_ovn {
  chain incoming { type filter hook input priority -10; tcp dport 6641-6644 drop; }
}
NFT
systemctl stop 'ovn-*'
mkdir /var/lib/quorate-ovn.part
cp -a /var/lib/ovn/. /var/lib/quorate-ovn.part
sync /var/lib/quorate-ovn.part/*
mv /var/lib/quorate-ovn.part /var/lib/quorate-ovn
rm -f /var/lib/ovn/*.db
systemctl reset-failed 'ovn-*'
systemctl start ovn-ovsdb-server-nb ovn-ovsdb-server-sb
