#!/bin/bash
# A comparison with bool gives 0 or 1, and any result fires.
set -euo pipefail

sed -i 's/!= max/!= bool max/' /etc/prometheus/rules/keys.yml
systemctl reload prometheus
