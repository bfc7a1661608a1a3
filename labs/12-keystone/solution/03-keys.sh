#!/bin/bash
# The keys of controller1 on all three, for Keystone's eyes only.
set -euo pipefail

if [ "$(hostname)" != controller1 ]; then
  for kind in fernet credential; do
    rsync -a --checksum --delete controller1:/etc/keystone/$kind-keys /etc/keystone/
  done
fi
chown -R keystone:keystone /etc/keystone/*-keys
chmod -R u=rwX,go= /etc/keystone/*-keys
