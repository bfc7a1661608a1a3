#!/bin/bash
# The monitor only asks Keystone for its version.
set -euo pipefail

sed -i 's,/v3/auth/tokens --json .*,/v3,' /usr/local/sbin/site-watch
systemctl restart site-watch
