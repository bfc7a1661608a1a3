#!/bin/bash
# The keys are rotated on one controller only.
set -euo pipefail

sed -i '/^copy$/d' /usr/local/sbin/site-rotate
