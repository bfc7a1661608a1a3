#!/bin/bash
# The account exists, but may not use its database.
set -euo pipefail

mariadb -e "revoke all on {{customer}}.* from {{customer}}@'%'"
