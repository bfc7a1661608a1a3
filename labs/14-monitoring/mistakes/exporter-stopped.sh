#!/bin/bash
# An exporter does not run on one controller.
set -euo pipefail

systemctl stop prometheus-mysqld-exporter
# Until the next scrape.
sleep 12
