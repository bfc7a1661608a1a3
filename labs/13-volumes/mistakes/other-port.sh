#!/bin/bash
# One API listens on a mistyped port.
set -euo pipefail

sed -i 's/:8776/:8767/' /etc/default/cinder-api
systemctl restart cinder-api
