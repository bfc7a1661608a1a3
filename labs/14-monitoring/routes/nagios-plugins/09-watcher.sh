#!/bin/bash
# Each controller watches the two others.
set -euo pipefail

cat > /etc/watch-plugins/others <<'CONF'
for other in controller1 controller2 controller3; do
  [ $other = $HOSTNAME ] || check $other "$other is down" check_tcp -H $other -p 11211 -t 2
done
CONF
