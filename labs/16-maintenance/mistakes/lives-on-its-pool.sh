#!/bin/bash
# The server refuses the account, but connections that are open keep working.
set -euo pipefail

mariadb -e "alter user keystone2@'%' account lock"
