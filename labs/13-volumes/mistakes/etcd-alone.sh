#!/bin/bash
# One member has started without the list of the others. Its own folder keeps the data of the real member.
set -euo pipefail

rm -rf /var/lib/etcd/alone
echo ETCD_DATA_DIR=/var/lib/etcd/alone > /etc/default/etcd
systemctl restart etcd
