#!/bin/bash
# The script does not look before it begins.
set -euo pipefail

sed -i '/^all_serve ||/d' /usr/local/sbin/site-patch
