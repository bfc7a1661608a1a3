#!/bin/bash
# The threshold was given to the agent as a parameter, where the cluster does not read it.
set -euo pipefail

crm resource meta volume delete migration-threshold
crm_resource --force --resource volume --set-parameter migration-threshold --parameter-value 2
crm_resource --wait
