#!/bin/bash
# The switch was created on a controller that joined later, and lost its own data then.
set -euo pipefail

ovn-nbctl -t 20 --no-leader-only --wait=sb ls-del {{projectName}}
