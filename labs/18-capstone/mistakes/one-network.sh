#!/bin/bash
# The account is valid only from the management network.
set -euo pipefail

mariadb -e "rename user {{customer}}@'%' to {{customer}}@'{{prefix}}.0.%'"
