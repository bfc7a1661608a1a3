#!/bin/bash
# Placement's account has no role that may validate tokens.
set -euo pipefail

mariadb -e "update keystone.role set name = 'services' where name = 'service'"
