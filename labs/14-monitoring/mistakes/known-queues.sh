#!/bin/bash
# The rule watches only the queues that its author knew.
set -euo pipefail

sed -i 's/job=/queue=~"cinder.*", &/' /etc/prometheus/rules/queues.yml
systemctl reload prometheus
