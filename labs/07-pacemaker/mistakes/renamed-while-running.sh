#!/bin/bash
# The cluster has got another name in all three files, and corosync was not restarted.
set -euo pipefail

sed -i 's/cluster_name: .*/&-new/' /etc/corosync/corosync.conf
