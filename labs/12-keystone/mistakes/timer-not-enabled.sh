#!/bin/bash
# The timer was started, and not enabled.
set -euo pipefail

systemctl disable --quiet rotate-keys.timer
