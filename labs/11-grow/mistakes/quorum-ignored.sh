#!/bin/bash
# The policy that has kept the VIP while the nodes joined was never taken back.
set -euo pipefail

crm configure property no-quorum-policy=ignore
