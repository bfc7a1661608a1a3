#!/bin/bash
# transport_url is set, but nothing tells Keystone to notify.
set -euo pipefail

sed -i '/^driver/d' /etc/keystone/keystone.conf.d/shared.conf
