#!/bin/bash
# A rule is changed, and Prometheus is not told.
set -euo pipefail

sed -i 's/for: 15s/for: 10s/' /etc/prometheus/rules/quorum.yml
