#!/bin/bash
# Where cinder-volume does not run, its unit is masked instead of disabled.
set -euo pipefail

systemctl is-active --quiet cinder-volume || systemctl mask cinder-volume
