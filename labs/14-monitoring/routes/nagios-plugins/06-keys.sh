#!/bin/bash
# controller1 compares the keys of the others with its own.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

cat > /etc/watch-plugins/keys <<'CONF'
for other in controller2 controller3; do
  check $other "the keys of $other differ" sh -c \
    "! rsync -rcni --delete -e 'ssh -o ConnectTimeout=1' /etc/keystone/fernet-keys $other:/etc/keystone/ | grep -q ."
done
CONF
