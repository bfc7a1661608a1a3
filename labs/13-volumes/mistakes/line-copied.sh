#!/bin/bash
# The line of one server still has the port of Placement, so it fails its health check.
set -euo pipefail

sed -i 's/{{controller2}}:8776/{{controller2}}:8778/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
