#!/bin/bash
# The restore takes the oldest backup.
set -euo pipefail

sed -i 's/| tail -n 1/| sort -r &/' /usr/local/sbin/site-restore
timeout 90 bash -c 'until curl -sf http://{{labHost}}:{{storePort}}/ | grep ^site-; do sleep 1; done'
