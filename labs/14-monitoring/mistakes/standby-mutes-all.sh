#!/bin/bash
# The inhibit rule suppresses every alert of a controller in standby.
set -euo pipefail

sed -i '/target_matchers/d' /etc/prometheus/alertmanager.yml
systemctl reload prometheus-alertmanager
