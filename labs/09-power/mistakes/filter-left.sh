#!/bin/bash
# The filter of the exercise is still there.
set -euo pipefail

nft 'table inet bmc { chain outgoing { type filter hook output priority -10; tcp dport {{bmcPort}} reject with tcp reset; }; }'
