#!/bin/bash
# The group has the service before its address.
set -euo pipefail

crm -F configure modgroup storage remove vip
crm -F configure modgroup storage add vip
crm_resource --wait
