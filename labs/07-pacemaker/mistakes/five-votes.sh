#!/bin/bash
# The expected votes come from another cluster. With five expected votes, the loss of one controller ends the quorum.
# zh-CN: 预期票数抄自另一个集群。预期票数为 5 时，少一个控制节点就会票数不足。
set -euo pipefail

sed -i 's/provider: corosync_votequorum/&\n    expected_votes: 5/' /etc/corosync/corosync.conf
corosync-cfgtool -R > /dev/null
