#!/bin/bash
# The VIP was tied to its controller for a measurement.
set -euo pipefail

crm -F configure location vip-pinned vip rule -inf: '#uname' ne "$(crm_resource --locate --quiet --resource vip)"
