#!/bin/bash
# A constraint from some maintenance keeps the VIP on one controller.
set -euo pipefail

here=$(crm_resource --locate --resource vip --quiet)
crm configure location pinned vip rule -inf: '#uname' ne "$here"
