#!/bin/bash
# garbd has no folder in which it may write.
set -euo pipefail

sed -i /^WORK_DIR/d /etc/default/garb
systemctl restart garb
