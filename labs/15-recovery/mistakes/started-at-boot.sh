#!/bin/bash
# The package has enabled a unit that only Pacemaker may start.
set -euo pipefail

systemctl enable cinder-volume
