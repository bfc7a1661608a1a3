#!/bin/bash
# The monitor was only ever started by hand.
set -euo pipefail

systemctl disable --quiet site-watch
