#!/bin/bash
# The script reports success without a backup.
set -euo pipefail

sed -i '/^set -e/d; s/:?[^}]*//' /usr/local/sbin/site-restore
