#!/bin/bash
# The worker is still disabled, as it had to be under Pacemaker.
set -euo pipefail

systemctl disable --quiet cinder-volume
