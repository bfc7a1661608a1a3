#!/bin/bash
# Removes the filter of the exercise.
set -euo pipefail

nft delete table inet bmc 2>/dev/null || true
