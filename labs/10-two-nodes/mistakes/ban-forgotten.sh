#!/bin/bash
# The group was sent away from a controller for maintenance, and the ban is still there.
set -euo pipefail

crm_resource --ban --resource storage --node controller2
crm_resource --wait
