#!/bin/bash
# Every ovn-northd was paused for an upgrade, and never resumed.
set -euo pipefail

ovn-appctl -t ovn-northd pause
