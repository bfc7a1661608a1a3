#!/bin/bash
# The scheduler was started, but not enabled.
set -euo pipefail

systemctl disable --quiet cinder-scheduler
