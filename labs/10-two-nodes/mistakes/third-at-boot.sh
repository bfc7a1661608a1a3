#!/bin/bash
# Corosync was stopped on controller3, but not disabled.
set -euo pipefail

systemctl enable --quiet corosync
