#!/bin/bash
# The database of controller1, as in the installation guide.
set -euo pipefail

sed -i 's/@{{vip}}/@controller1/' /etc/keystone/keystone.conf.d/database.conf
