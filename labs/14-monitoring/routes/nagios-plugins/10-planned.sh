#!/bin/bash
# Failures of a controller in standby do not count. Checks for `all` concern the whole cloud, and always count.
set -euo pipefail

cat > /etc/watch-plugins/00-planned <<'CONF'
is_planned() { [ "$1" != all ] && [ "$(timeout 2 crm_attribute --node "$1" --name standby --query --quiet 2>/dev/null)" = on ]; }
CONF
