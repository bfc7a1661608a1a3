#!/bin/bash
# The clone lacks promoted-max, so Pacemaker stops two of the three databases.
set -euo pipefail

crm_resource --resource galera-clone --meta --delete-parameter promoted-max
timeout 180 crm_resource --wait
