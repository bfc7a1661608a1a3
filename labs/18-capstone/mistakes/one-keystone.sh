#!/bin/bash
# The load balancer knows only the Keystone of controller2.
set -euo pipefail

sed -i '/server controller[13] .*:5000/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
