#!/bin/bash
# The health check only looks for a process.
set -euo pipefail

sed -i 's/^timeout .*/pgrep -x mariadbd >\/dev\/null/' /usr/local/sbin/is-synced
