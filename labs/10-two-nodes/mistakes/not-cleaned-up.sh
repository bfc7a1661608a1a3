#!/bin/bash
# The service has failed once, and nobody has cleared that.
set -euo pipefail

node=$(crm_resource --locate --quiet --resource volume)
ssh -n "$node" systemctl kill --signal=KILL lab-volume
timeout 60 sh -c 'until crm_mon -1 --failcounts | grep -q "volume: .*fail-count"; do sleep 1; done'
crm_resource --wait
