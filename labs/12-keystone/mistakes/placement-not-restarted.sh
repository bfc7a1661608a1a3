#!/bin/bash
# An option was added without a restart.
set -euo pipefail

printf '[placement]\nrandomize_allocation_candidates = true\n' >> /etc/placement/placement.conf.d/lab.conf
