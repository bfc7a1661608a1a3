#!/bin/bash
# The package has enabled the unit, and it was left so.
set -euo pipefail

systemctl enable --quiet cinder-volume
