#!/bin/bash
# The keys are copied before a rotation, too, in case the last copy has failed.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/site-rotate <<'SH'
#!/bin/bash
set -eu
copy() {
  for name in controller2 controller3; do
    rsync -a --checksum --delete-after --delay-updates /etc/keystone/fernet-keys $name:/etc/keystone/
  done
}
copy
keystone-manage fernet_rotate --keystone-user keystone --keystone-group keystone
copy
SH
