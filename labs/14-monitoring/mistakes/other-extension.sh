#!/bin/bash
# rule_files names *.yml, and one file ends in .yaml.
set -euo pipefail

mv /etc/prometheus/rules/quorum.{yml,yaml}
systemctl reload prometheus
