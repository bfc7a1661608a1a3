#!/bin/bash
# The script relies on a restart of the broker to end its maintenance mode.
set -euo pipefail

sed -i /revive/d /usr/local/sbin/controller-in
