#!/bin/bash
# Keystone encrypts, but accepts any certificate.
set -euo pipefail

sed -i /ssl_ca_file/d /etc/keystone/keystone.conf.d/tls.conf
systemctl restart keystone
curl -sf --retry 240 --retry-delay 1 --retry-all-errors "http://$(hostname):5000/v3"
