#!/bin/bash
# The option is in the wrong section on one controller, so its worker keeps its locks in files.
set -euo pipefail

sed -i 's/^\[coordination\]/[DEFAULT]/' /etc/cinder/cinder.conf.d/locks.conf
systemctl restart cinder-volume
