#!/bin/bash
# A mistyped password for the database.
set -euo pipefail

sed -i 's/:{{dbPassword}}@/:mistyped@/' /etc/keystone/keystone.conf.d/database.conf
systemctl restart keystone
