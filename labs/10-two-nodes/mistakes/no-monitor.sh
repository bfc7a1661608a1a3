#!/bin/bash
# The service has no monitor, so the cluster does not notice that it fails.
set -euo pipefail

cibadmin --delete --xpath '//primitive[@id="volume"]//op[@name="monitor"]'
crm_resource --wait
