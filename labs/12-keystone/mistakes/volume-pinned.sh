#!/bin/bash
# A constraint allows only the controller where it was tested.
set -euo pipefail

here=$(crm_resource --locate --resource cinder-volume --quiet)
crm configure location pinned cinder-volume rule -inf: '#uname' ne "$here"
