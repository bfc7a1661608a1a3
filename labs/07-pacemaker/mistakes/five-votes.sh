#!/bin/bash
# A number from another cluster. With five expected votes, the loss of one controller ends the quorum.
set -euo pipefail

sed -i 's/provider: corosync_votequorum/&\n    expected_votes: 5/' /etc/corosync/corosync.conf
corosync-cfgtool -R > /dev/null
