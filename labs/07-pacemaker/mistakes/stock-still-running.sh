#!/bin/bash
# corosync.conf was written while Debian's cluster of one was running, and nobody has stopped that.
set -euo pipefail

systemctl stop pacemaker corosync
rm -f /var/lib/pacemaker/cib/*
mv /etc/corosync/corosync.conf /root/corosync.conf
cat > /etc/corosync/corosync.conf <<'CONF'
totem {
	version: 2
	cluster_name: debian
	crypto_cipher: none
	crypto_hash: none
}
quorum {
	provider: corosync_votequorum
}
nodelist {
	node {
		name: node1
		nodeid: 1
		ring0_addr: 127.0.0.1
	}
}
CONF
systemctl start corosync pacemaker
mv /root/corosync.conf /etc/corosync/corosync.conf
