#!/bin/bash
# The inhibit rule was added on the first monitor only.
set -euo pipefail

sed -i '/^inhibit_rules:/,$d' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
