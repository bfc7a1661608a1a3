#!/bin/bash
# cinder-volume was also started by hand.
set -euo pipefail

systemctl start cinder-volume
