#!/bin/bash
# fernet_setup was run on a second controller.
set -euo pipefail

rm -r /etc/keystone/fernet-keys
keystone-manage fernet_setup --keystone-user keystone --keystone-group keystone
