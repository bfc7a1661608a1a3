#!/bin/bash
# The change is over, and later outages do not count.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

orders close
