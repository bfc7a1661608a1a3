#!/bin/bash
# Started before fernet_setup.
set -euo pipefail

rm -r /etc/keystone/fernet-keys
systemctl restart keystone
