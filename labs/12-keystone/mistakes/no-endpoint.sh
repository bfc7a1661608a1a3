#!/bin/bash
# Placement is not in the catalogue.
set -euo pipefail

mariadb -e "update keystone.endpoint set enabled = 0 where url like '%:8778'"
