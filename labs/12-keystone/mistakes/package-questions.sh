#!/bin/bash
# The files that the package leaves when its questions are answered with yes on each: a local database, and new keys.
set -euo pipefail

rm -r /etc/keystone/keystone.conf.d/*.conf /etc/keystone/*-keys
sed -i 's,^#connection = .*,connection = sqlite:////var/lib/keystone/keystonedb,' /etc/keystone/keystone.conf
keystone-manage fernet_setup --keystone-user keystone --keystone-group keystone
