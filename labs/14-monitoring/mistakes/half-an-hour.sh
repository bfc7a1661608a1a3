#!/bin/bash
# The rule waits for half an hour.
set -euo pipefail

sed -i 's/for: .*/for: 30m/' /etc/prometheus/rules/quorum.yml
systemctl reload prometheus
