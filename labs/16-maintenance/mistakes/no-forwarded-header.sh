#!/bin/bash
# Keystone is not told that its client uses HTTPS.
set -euo pipefail

sed -i /X-Forwarded-Proto/d /etc/haproxy/haproxy.cfg
systemctl reload haproxy
