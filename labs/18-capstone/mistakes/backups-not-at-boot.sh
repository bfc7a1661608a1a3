#!/bin/bash
# The backups were only ever started by hand.
set -euo pipefail

systemctl disable --quiet site-backup
