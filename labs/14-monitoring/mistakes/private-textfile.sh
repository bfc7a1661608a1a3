#!/bin/bash
# Only root can read the file with the metric.
set -euo pipefail

sed -i '1a umask 077' /usr/local/sbin/keys-metric
systemctl restart keys-metric
